package io.peerlink.server.edge.application;

import com.google.protobuf.ByteString;
import io.peerlink.protocol.v1.ErrorCode;
import io.peerlink.protocol.v1.FeedEntry;
import io.peerlink.protocol.v1.GetFeedRequest;
import io.peerlink.protocol.v1.GetFeedResponse;
import io.peerlink.server.config.ServerConfig;
import io.peerlink.server.dispatch.Dispatcher;
import io.peerlink.server.edge.inbox.LongPoll;
import io.peerlink.server.edge.protocol.Names;
import io.peerlink.server.edge.protocol.RouterException;
import io.peerlink.server.edge.query.PageCursors;
import io.peerlink.server.edge.query.Pages;
import io.peerlink.server.edge.query.QueryHandler;
import io.peerlink.server.edge.query.TimelineQueries;
import io.peerlink.server.edge.session.Authenticator;
import io.peerlink.server.edge.session.PollContext;
import io.peerlink.statemachine.FeedView;
import io.peerlink.statemachine.StateView;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Serves an issuer's feed to its back end. The reader keeps the cursor, so this class has no state. It throws, or fails with, {@link RouterException}. */
public final class FeedHandler {
    private static final String NOW = "now";
    private static final String NAME = "([a-z0-9._-]{0,64})";
    private static final Pattern CURSOR =
            Pattern.compile("([^ ]+) ([0-9]{1,18}) ([0-9]{1,18}) " + NAME + "(?: " + NAME + ")?;");

    private final ServerConfig config;
    private final PollContext polls;
    private final QueryHandler queries;

    public FeedHandler(ServerConfig config, PollContext polls, QueryHandler queries) {
        this.config = config;
        this.polls = polls;
        this.queries = queries;
    }

    /**
     * Returns the next groups of the feed. A read barrier must precede the call, so that a lagging router does not expire a cursor.
     *
     * @param closed completes when the client has read the response or has gone
     */
    public CompletableFuture<GetFeedResponse> read(
            Authenticator.Login login, GetFeedRequest request, CompletableFuture<Void> closed) {
        if (!request.getGroup().isEmpty() && !request.getAfter().isEmpty()) {
            throw new RouterException(
                    ErrorCode.BAD_REQUEST, "a request cannot have both group and after", "omit one of them");
        }
        long waitMs = Pages.waitMs(request.getWaitMs());
        // A first read never waits, because the caller needs its cursor even if the page is empty.
        boolean waits = !request.getAfter().isEmpty() && !request.getAfter().equals(NOW);
        return new LongPoll<>(polls, queries, login, new Poll(IssuerCaller.of(login.caller()), request), closed)
                .start(waits ? waitMs : 0);
    }

    private final class Poll implements LongPoll.Source<GetFeedResponse> {
        private final IssuerCaller caller;
        private final GetFeedRequest request;

        private Poll(IssuerCaller caller, GetFeedRequest request) {
            this.caller = caller;
            this.request = request;
        }

        @Override
        public String subject() {
            return Dispatcher.feedOf(request.getIssuer());
        }

        @Override
        public boolean endsLinearizably() {
            return false;
        }

        @Override
        public GetFeedResponse read(StateView view) {
            String issuer = caller.ownIssuer(config, view, request.getIssuer()).name();
            FeedView feed = view.feed();
            GetFeedResponse.Builder response = GetFeedResponse.newBuilder();
            if (!request.getGroup().isEmpty()) {
                return response.addGroups(entry(feed.entry(issuer, Names.require(request.getGroup()))))
                        .build();
            }
            if (request.getAfter().equals(NOW)) {
                return response.setCursor(cursor(issuer, feed.now(issuer))).build();
            }
            FeedView.Position after =
                    request.getAfter().isEmpty() ? feed.start(issuer) : position(issuer, request.getAfter());
            FeedView.Page page = feed.read(issuer, after, Pages.size(request.getPageSize()))
                    .orElseThrow(() -> new RouterException(
                            ErrorCode.CLUSTER_CHANGED,
                            "the cursor is not in this feed: the routers returned to an earlier copy of their data",
                            "check each group that you know, and then read the feed without a cursor"));
            page.entries().forEach(entry -> response.addGroups(entry(entry)));
            return response.setCursor(cursor(issuer, page.next()))
                    .addAllErasedUsers(page.erasedUsers())
                    .setMore(page.more())
                    .build();
        }

        @Override
        public boolean isAnswer(GetFeedResponse response) {
            return !response.getCursor().equals(request.getAfter());
        }
    }

    private static FeedEntry entry(FeedView.Entry entry) {
        return FeedEntry.newBuilder()
                .setGroup(entry.group())
                .setLast(entry.lastSequence())
                .setRevision(TimelineQueries.text(Optional.of(entry.revision())))
                .setTrimmedUpTo(entry.trimmedUpTo())
                .setDeleted(entry.deleted())
                .setHistoryDeleted(entry.historyDeleted())
                .setSettingsRevision(Long.toString(entry.revision().epoch(), Character.MAX_RADIX) + "-"
                        + Long.toString(entry.settingsIndex(), Character.MAX_RADIX) + (entry.deleted() ? "d" : "e"))
                .build();
    }

    /** The last character shows that the cursor was not cut short. */
    private static String cursor(String issuer, FeedView.Position position) {
        return PageCursors.encode(ByteString.copyFromUtf8(
                issuer + " " + position.epoch() + " " + position.index() + " " + position.group()
                        + position.listedUpTo().map(name -> " " + name).orElse("") + ";"));
    }

    private static FeedView.Position position(String issuer, String cursor) {
        Matcher parts = CURSOR.matcher(PageCursors.decode(cursor).toStringUtf8());
        if (!parts.matches()) {
            throw PageCursors.malformed();
        }
        if (!parts.group(1).equals(issuer)) {
            throw new RouterException(
                    ErrorCode.BAD_ID,
                    "the cursor belongs to another issuer's feed",
                    "keep a separate cursor for each issuer");
        }
        return new FeedView.Position(
                Long.parseLong(parts.group(2)),
                Long.parseLong(parts.group(3)),
                parts.group(4),
                Optional.ofNullable(parts.group(5)));
    }
}
