apiVersion: v2
name: confluent-layout
description: The layout of Confluent's chart, whose pods start in order, have no probes, and list themselves as 0.0.0.0.
version: 0.1.0
