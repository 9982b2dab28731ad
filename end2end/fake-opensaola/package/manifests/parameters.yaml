# Which parameters a form may show; all of them wait for a restart.
path: spec|parameters|config
parameters:
- {name: tickTime, default: 2000, restart: true}
- {name: initLimit, default: 10, restart: true}
- {name: syncLimit, default: 2, restart: true}
- {name: quorumListenOnAllIPs, default: "false", restart: true}
- {name: skipACL, default: "yes", range: "yes|no", restart: true}
