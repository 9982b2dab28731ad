# shellcheck shell=bash
# classes.sh, sourced by images.sh: the archive of the classes that a server loads (class data sharing): with it a server starts in half of the processor's time.
# Expects $work, and the layer `base` in it.

# classes LAYER HOME: starts the server once, as the only member of an ensemble on a network of its own, asks it what probes and panels ask, and keeps what it loaded.
classes() {
  local root=$work/running
  rm -rf "$root"
  cp -al "$work/base" "$root"
  cp -al "$1/." "$root"
  # The layers will say so, and the archive names its jars by it.
  find "$root$2/lib" -name '*.jar' -exec touch -d @0 {} +
  printf '%s\n' tickTime=2000 initLimit=5 syncLimit=2 dataDir=/tmp/data standaloneEnabled=false reconfigEnabled=true 4lw.commands.whitelist=srvr,mntr,ruok \
    'server.1=127.0.0.1:2888:3888:participant;0.0.0.0:2181' >"$root/tmp/zoo.cfg"
  mkdir -p "$root/tmp/data"
  echo 1 >"$root/tmp/data/myid"
  # What is mounted here is gone with the command.
  unshare --net --mount --fork bash -ec 'mount -t proc proc "$1/proc"; mount --rbind /dev "$1/dev"; exec chroot "$1" /bin/bash -s "$2"' - "$root" "$2" \
    <"$LOCAL/images/classes-run.sh"
  mv "$root/tmp/classes.jsa" "$1$2/classes.jsa"
  rm -rf "$root"
}
