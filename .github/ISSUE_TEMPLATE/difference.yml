name: Difference from Kafka
description: A client, tool or setting behaves differently with Ottla than with Apache Kafka.
body:
  - type: markdown
    attributes:
      value: |
        Some differences are intended. `docs/differences.md` lists the known ones.

        **Keep a vulnerability out of this form**, since everyone can read it. `SECURITY.md` says how to report one.
  - type: input
    id: version
    attributes:
      label: Version of Ottla
      description: The output of `bin/ottla --version`, and the commit if you built it yourself.
    validations:
      required: true
  - type: input
    id: kafka-version
    attributes:
      label: Version of Kafka
      description: The broker that you compared Ottla with.
    validations:
      required: true
  - type: input
    id: client
    attributes:
      label: Client or tool
      description: Its name and version.
    validations:
      required: true
  - type: textarea
    id: steps
    attributes:
      label: Steps
      description: >-
        The commands or a small program, with the settings of the broker, the topic and the client.
        Leave out real passwords, keys and records.
    validations:
      required: true
  - type: textarea
    id: kafka-result
    attributes:
      label: Result with Kafka
    validations:
      required: true
  - type: textarea
    id: ottla-result
    attributes:
      label: Result with Ottla
      description: >-
        Copy error messages word for word. You can also attach the zip file of `bin/ottla report`
        (see `docs/report.md`). Read it first, since it names your hosts, topics and users.
    validations:
      required: true
