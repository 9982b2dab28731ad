# A package for the stand-in, in the shape of the platform's own; it is not the one that HarmonyCloud publishes.
name: ZooKeeper
version: 1.3.1-0.1.0
type: mq
description: A small example package for Menagerie's local nodes.
app: {version: ["3.7.2", "3.7.1"]}
