name: Bug
description: Ottla fails, or does something other than its manual says.
labels: [bug]
body:
  - type: markdown
    attributes:
      value: |
        **Keep a vulnerability out of this form**, since everyone can read it. `SECURITY.md` says how to report one.
  - type: input
    id: version
    attributes:
      label: Version
      description: The output of `bin/ottla --version`, and the commit if you built it yourself.
    validations:
      required: true
  - type: input
    id: installation
    attributes:
      label: Installation
      description: The kind of package, the operating system, the Java version and the number of nodes.
      placeholder: Debian package, Debian 12, Java 25, three nodes
    validations:
      required: true
  - type: textarea
    id: steps
    attributes:
      label: Steps
      description: >-
        The settings and commands that show the bug, and the client with its version.
        Leave out real passwords, keys and records.
    validations:
      required: true
  - type: textarea
    id: result
    attributes:
      label: Expected and actual result
      description: Copy error messages word for word.
    validations:
      required: true
  - type: textarea
    id: report
    attributes:
      label: Report
      description: >-
        Run `bin/ottla report` on the node that has the problem, and attach its zip file (see `docs/report.md`).
        If the node prints its log in a terminal, paste those lines too.
        Read the file first. It has no secrets and no records, but names hosts, directories, topics, groups and users.
