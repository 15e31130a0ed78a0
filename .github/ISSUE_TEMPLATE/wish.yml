name: Wish
description: A feature that Ottla lacks, or a task that should be easier.
labels: [enhancement]
body:
  - type: textarea
    id: task
    attributes:
      label: Task
      description: Describe what you want to do, and what makes it hard today.
    validations:
      required: true
  - type: textarea
    id: proposal
    attributes:
      label: Proposal
      description: The command, setting or behaviour that would help. If Kafka has it, name the setting or the KIP.
  - type: textarea
    id: workaround
    attributes:
      label: Workaround
      description: Describe what you do instead, if anything.
  - type: input
    id: version
    attributes:
      label: Version
      description: The output of `bin/ottla --version`, if you use Ottla already.
