# Makes the CycloneDX bill of materials of the packages from those of Maven's modules, which are the input.
# These list more libraries than the packages have: Kafka's tools, for example, come without Connect's web server.
#
#   $jars     the output of sha256sum for the jars of a package
#   $version  Ottla's version
#   $java     the version of the Java runtime

# The jar of the schemas' formats contains the libraries of its module. Their references must differ from those of jars.
def with_libraries($bills):
  .components = [
    $bills[]
    | select(.metadata.component.name == "ottla-schema-formats").components[]
    | ."bom-ref" |= "ottla-schema-formats/" + .
    | .scope = "required"
  ];

. as $bills
| INDEX(.[] | .metadata.component, .components[]?; "\(.name)-\(.version).jar")
| .["ottla-schema-formats-\($version).jar"] |= with_libraries($bills)
| . as $known
| [
    $jars
    | scan("([0-9a-f]{64}) .*/(.*)") as [$hash, $file]
    | ($known[$file] // error("no module's bill of materials has \($file)"))
      + {scope: "required", hashes: [{alg: "SHA-256", content: $hash}]}
  ]
| unique_by(.purl) + [{
    "bom-ref": "java",
    type: "platform",
    name: "OpenJDK",
    version: $java,
    description: "The runtime of the archive for Linux, the package for Debian and the container image",
    licenses: [{expression: "GPL-2.0-only WITH Classpath-exception-2.0"}]
  }]
| {
    bomFormat: "CycloneDX",
    specVersion: "1.6",
    version: 1,
    metadata: {
      component: {
        "bom-ref": "ottla",
        type: "application",
        name: "ottla",
        version: $version,
        licenses: [{license: {id: "Apache-2.0"}}]
      }
    },
    components: .,
    dependencies: [{ref: "ottla", dependsOn: map(."bom-ref")}]
  }
