package io.ottla.formats.registry;

import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Schemas that need much heap for few characters. In a part, # stands for its number. */
enum Dense {
    MAPS("PROTOBUF", "syntax='proto3';", "message M#{map<bool,bool>a=1;map<bool,bool>b=2;map<bool,bool>c=3;}", ""),
    MESSAGES("PROTOBUF", "syntax='proto3';", "message M#{}", ""),
    OPTIONAL_FIELDS("PROTOBUF", "syntax='proto3';message M{", "optional M f#=2#001;", "}"),
    VALUES("PROTOBUF", "enum E{", "V#=#;", "}"),
    NESTED_NAMES("PROTOBUF", "message A{".repeat(90), "message M#{}", "}".repeat(90)),
    OPTIONS("PROTOBUF", "message M{}", "option(a)=#;", ""),
    OPTION_FIELDS("PROTOBUF", "message M{}option(a)={", "a{}", "};"),
    RANGES("PROTOBUF", "message M{extensions 1", ",#0", "[(a)=1];}"),
    FIELDS(
            "AVRO",
            "{'type':'record','name':'R','fields':[{'name':'a','type':'int'}",
            ",{'name':'f#','type':'int'}",
            "]}"),
    RECORDS("AVRO", "['null'", ",{'type':'record','name':'R#','fields':[]}", "]"),
    NAMESPACES(
            "AVRO", "{'type':'enum','name':'" + "n".repeat(300) + ".E','symbols':['A'],'aliases':['a'", ",'a#'", "]}"),
    SYMBOLS("AVRO", "{'type':'enum','name':'E','symbols':['A'", ",'A#'", "]}"),
    PROPERTY("AVRO", "{'type':'int','x':[{}", ",{'':{}}", "]}"),
    SUBSCHEMAS("JSON", "{'allOf':[{}", ",{}", "]}"),
    BRANCHES("JSON", "{'allOf':[{}", ",{'not':{'not':{}}}", "]}"),
    PROPERTIES("JSON", "{'properties':{'a':{}", ",'p#':{'type':'string'}", "}}"),
    DEPENDENCIES("JSON", "{'dependencies':{'a':[]", ",'#':[]", "}}"),
    CONSTANTS("JSON", "{'enum':[0", ",#", "]}"),
    ADDRESSES("JSON", "{'$id':'" + "a".repeat(900) + "/','allOf':[{}", ",{'$id':'#'}", "]}"),
    PATTERNS("JSON", "{'allOf':[{}", ",{'pattern':'#\\\\S\\\\S\\\\S\\\\S'}", "]}");

    final String type;
    private final String start;
    private final String part;
    private final String end;

    Dense(String type, String start, String part, String end) {
        this.type = type;
        this.start = start;
        this.part = part;
        this.end = end;
    }

    String text(int parts) {
        return IntStream.rangeClosed(1, parts)
                .mapToObj(number -> part.replace("#", Integer.toString(number)))
                .collect(Collectors.joining("", start, end))
                .replace('\'', '"');
    }
}
