apiVersion: v2
name: ottla
description: A cluster of Ottla, a broker that speaks Apache Kafka's protocol
type: application
version: 2.0.0
appVersion: latest
kubeVersion: ">=1.25.0-0"
keywords: [kafka, streaming]
