package io.ottla.schemas.rest;

import io.ottla.schemas.decide.Reason;
import io.ottla.storage.json.CompactJson;
import java.util.LinkedHashMap;
import java.util.Map;

/** An HTTP answer. Its body is JSON, or the bare text of a schema. */
public record Response(int status, String body) {
    public static final String MEDIA_TYPE = "application/vnd.schemaregistry.v1+json";

    private static final int OK = 200;

    static Response ofJson(Object value) {
        return ofText(CompactJson.of(value));
    }

    static Response ofText(String text) {
        return new Response(OK, text);
    }

    /** Clients expect this body with each error, also for a route that does not exist. */
    public static Response error(Reason reason, String message) {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("error_code", reason.code());
        json.put("message", message);
        return new Response(reason.status(), CompactJson.of(json));
    }

    public boolean isOk() {
        return status == OK;
    }
}
