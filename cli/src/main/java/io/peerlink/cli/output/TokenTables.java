package io.peerlink.cli.output;

import io.peerlink.client.TokenInfo;
import io.peerlink.client.Tokens;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The layouts of API tokens. */
public final class TokenTables {
    private static final List<String> COLUMNS = List.of("id", "scopes", "created_at", "expires_at", "label");

    private TokenTables() {}

    public static Table tokens(List<TokenInfo> tokens) {
        return new Table(COLUMNS, tokens.stream().map(TokenTables::row).toList());
    }

    public static Table created(Tokens.Created created) {
        String secret = created.token().secret();
        return new Table(
                Stream.concat(Stream.of("token"), COLUMNS.stream()).toList(),
                List.of(Stream.concat(Stream.<Object>of(secret), row(created.info()).stream())
                        .toList()));
    }

    private static List<Object> row(TokenInfo token) {
        return List.of(
                token.id(),
                token.scopes().stream()
                        .sorted()
                        .map(scope -> scope.name().toLowerCase(Locale.ROOT))
                        .collect(Collectors.joining(",")),
                token.createdAt(),
                token.expiresAt().<Object>map(time -> time).orElse(Table.NOT_KNOWN),
                token.label());
    }
}
