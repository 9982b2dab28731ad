apiVersion: v2
name: bitnami-layout
description: The objects, variables and directories of Bitnami's chart.
version: 0.1.0
