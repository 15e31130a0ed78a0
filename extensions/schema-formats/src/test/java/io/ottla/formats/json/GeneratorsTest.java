package io.ottla.formats.json;

import static io.ottla.formats.json.Schemas.fault;
import static io.ottla.formats.json.Schemas.parse;
import static io.ottla.formats.json.Schemas.problems;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.registry.format.Incompatibility;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Schemas in the manner of the usual generators. Each has an optional {@code home}, whose {@code zip} has the type ZIP. */
class GeneratorsTest {
    private static final String PYDANTIC = """
            {'$defs':{'Home':{'properties':{'zip':ZIP,'at':{'maxItems':2,'minItems':2,'prefixItems':[NUM,NUM],
              'type':'array'}},'required':['zip'],'title':'Home','type':'object'}},
             'properties':{'home':{'anyOf':[{'$ref':'#/$defs/Home'},{'type':'null'}],'default':null},
              'since':{'format':'date-time','title':'Since','type':'string'}},'title':'User','type':'object'}""";
    private static final String JACKSON = """
            {V7,'title':'User','type':'object',CLOSED,
             'properties':{'home':{'oneOf':[{'type':'null','title':'Not included'},{'$ref':'#/definitions/Home(1)'}]}},
             'definitions':{'Home(1)':{'type':'object',CLOSED,'properties':{'zip':ZIP},'required':['zip']}}}""";
    private static final String ZOD = """
            {'type':'object','properties':{'mail':{'type':'string','pattern':'^(?!\\\\.)(?!.*\\\\.\\\\.)[\\\\w.+-]+@.+$'},
              'other':{'$ref':'#/properties/mail','description':'a second one'},
              'home':{'anyOf':[{'anyOf':[{'not':{}},{'type':'object','properties':{'zip':ZIP},CLOSED}]},{'type':'null'}]}},
             CLOSED,V7}""";
    private static final String CONNECT = """
            {'type':'object','title':'db.Value','properties':{
              'id':{'oneOf':[{'type':'integer','connect.type':'int8'},{'type':'integer','connect.type':'int64'}]},
              'home':{'connect.index':0,'oneOf':[{'type':'null'},{'type':'object','properties':{'zip':ZIP}}]}}}""";

    static List<String> schemas() {
        return List.of(PYDANTIC, JACKSON, ZOD, CONNECT);
    }

    @ParameterizedTest
    @MethodSource("schemas")
    void nestedPropertyMayWidenButNotNarrow(String schema) throws Exception {
        String narrow = schema.replace("ZIP", "INT");
        String wide = schema.replace("ZIP", "NUM");

        assertThat(problems(narrow, wide)).isEmpty();
        assertThat(problems(wide, narrow)).extracting(Incompatibility::place).containsExactly("home.zip");
    }

    @ParameterizedTest
    @MethodSource("schemas")
    void faultOfARecordNamesTheNestedProperty(String schema) throws Exception {
        String text = schema.replace("ZIP", "INT");

        assertThat(fault(parse(text), "{'home':null}")).isEmpty();
        assertThat(fault(parse(text), "{'home':{'zip':1}}")).isEmpty();
        assertThat(fault(parse(text), "{'home':{'zip':'1'}}"))
                .contains("'home.zip' has the type string, but must have integer"
                        + " (in the nearest alternative; the others fail too)");
    }
}
