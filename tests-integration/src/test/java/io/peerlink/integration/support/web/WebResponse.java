package io.peerlink.integration.support.web;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.net.http.HttpHeaders;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;

/** A response of the web port. */
public record WebResponse(int status, HttpHeaders headers, String body) {
    public WebResponse expect(int expected) {
        assertThat(status).as(body).isEqualTo(expected);
        return this;
    }

    /** Asserts a problem document with this status and code. */
    public WebResponse expect(int expected, String code) {
        assertThat(expect(expected).text("code")).as(body).isEqualTo(code);
        return this;
    }

    public String header(String name) {
        return headers.firstValue(name).orElse("");
    }

    public JsonObject json() {
        return JsonParser.parseString(body).getAsJsonObject();
    }

    public String text(String field) {
        assertThat(json().has(field)).as("%s in %s", field, body).isTrue();
        return json().get(field).getAsString();
    }

    public List<JsonObject> objects(String array) {
        assertThat(json().has(array)).as("%s in %s", array, body).isTrue();
        return json().getAsJsonArray(array).asList().stream()
                .map(JsonElement::getAsJsonObject)
                .toList();
    }

    /** For each object of an array, the values of these fields, separated by spaces. */
    public List<String> column(String array, String... fields) {
        return objects(array).stream().map(object -> values(object, fields)).toList();
    }

    /** The values of those fields that the object has, separated by spaces. */
    public static String values(JsonObject object, String... fields) {
        return Arrays.stream(fields)
                .filter(object::has)
                .map(field -> object.get(field).getAsString())
                .collect(Collectors.joining(" "));
    }
}
