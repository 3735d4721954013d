package io.peerlink.cli.connect;

import com.google.gson.JsonElement;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads a JWT without verifying it, which is the router's job. */
final class JwtText {
    private static final Pattern FORM = Pattern.compile("(?!plk_)[\\w-]++\\.([\\w-]++)\\.[\\w-]*+");

    private JwtText() {}

    static boolean isJwt(String token) {
        return FORM.matcher(token).matches();
    }

    /** The {@code sub} claim, if the JWT has one. */
    static Optional<String> subject(String jwt) {
        Matcher parts = FORM.matcher(jwt);
        if (!parts.matches()) {
            return Optional.empty();
        }
        try {
            String claims = new String(Base64.getUrlDecoder().decode(parts.group(1)), StandardCharsets.UTF_8);
            return Optional.ofNullable(
                            JsonParser.parseString(claims).getAsJsonObject().get("sub"))
                    .filter(JsonElement::isJsonPrimitive)
                    .map(JsonElement::getAsString);
        } catch (IllegalArgumentException | IllegalStateException | JsonParseException e) {
            return Optional.empty();
        }
    }
}
