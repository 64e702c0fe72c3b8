package io.usher.core.state.answer;

import io.usher.core.command.Answer.Granted;
import io.usher.core.model.LogPosition;
import io.usher.core.model.LogTime;
import io.usher.core.model.RequestId;
import io.usher.core.model.decision.DecisionRule;
import io.usher.core.model.decision.LimitFinding;
import io.usher.core.model.decision.LimitKind;
import io.usher.core.model.host.HostId;
import io.usher.core.model.host.HostIncarnation;
import io.usher.core.model.resource.Route;
import io.usher.core.model.resource.RouteKind;
import io.usher.core.model.security.UserName;
import io.usher.core.model.session.Fence;
import io.usher.core.model.session.OverLimitPolicy;
import io.usher.core.model.session.SessionId;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * Remembered {@link Granted}s as bytes, one after the other. Each would take some 16 objects, and half a million are
 * kept: here the garbage collector finds a single object for hundreds of them. Only in memory: no snapshot has this
 * form. Added grants never change, and any thread that has seen one may read it while more are added.
 */
final class GrantBlock implements AnswerBlock {

    private static final int BYTES = 1 << 16;

    /** Separator of texts, none of which may contain control characters. */
    private static final int TYPICAL_LENGTH = 128;

    private static final String END = "\n";

    // Fields before the texts: time of the answer, fingerprint, three positions, expiry of the ticket, whether the
    // host opens the resource, and length of the texts.
    private static final int POSITION = Long.BYTES + Integer.BYTES;
    private static final int HEAD = 3 * Long.BYTES + 3 * POSITION + Byte.BYTES + Integer.BYTES;

    /** Number of the line with which the routes begin. */
    private static final int ROUTES = 6;

    private final ByteBuffer grants;

    /** An empty block with room for a grant with texts of so many bytes, and mostly for hundreds. */
    GrantBlock(int texts) {
        grants = ByteBuffer.allocate(Math.max(BYTES, HEAD + texts));
    }

    /**
     * Request, user, host, endpoint and rule, the number of routes, the routes, and the warnings: a line for each
     * value.
     */
    static byte[] texts(RequestId request, Granted granted) {
        StringBuilder texts = new StringBuilder(TYPICAL_LENGTH)
                .append(request.value())
                .append(END)
                .append(granted.user().value())
                .append(END)
                .append(granted.host().value())
                .append(END)
                .append(granted.endpoint())
                .append(END)
                .append(granted.rule())
                .append(END)
                .append(granted.routes().size());
        for (Route route : granted.routes()) {
            texts.append(END).append(route.kind()).append(END).append(route.endpoint());
        }
        for (LimitFinding warning : granted.warnings()) {
            texts.append(END).append(warning.kind());
            texts.append(END).append(warning.limit());
            texts.append(END).append(warning.found());
            texts.append(END).append(warning.policy());
        }
        return texts.toString().getBytes(StandardCharsets.UTF_8);
    }

    boolean hasRoomFor(int texts) {
        return grants.remaining() >= HEAD + texts;
    }

    /**
     * Adds a grant.
     *
     * @param texts of this grant; there must be room for them
     * @return its place
     */
    int add(RememberedAnswer answer, Granted granted, byte[] texts) {
        int place = grants.position();
        grants.putLong(answer.answered().epochMillis()).putLong(answer.payload());
        put(granted.session().created());
        put(granted.incarnation().registered());
        put(granted.fence().position());
        grants.putLong(granted.expires().epochMillis())
                .put((byte) (granted.hostOpensResource() ? 1 : 0))
                .putInt(texts.length)
                .put(texts);
        return place;
    }

    private void put(LogPosition position) {
        grants.putLong(position.index()).putInt(position.ordinal());
    }

    @Override
    public LogTime answered(int place) {
        return new LogTime(grants.getLong(place));
    }

    @Override
    public boolean isOf(int place, RequestId asked) {
        String id = asked.value();
        int texts = place + HEAD;
        if (grants.getInt(texts - Integer.BYTES) <= id.length() || grants.get(texts + id.length()) != END.charAt(0)) {
            return false;
        }
        for (int i = 0; i < id.length(); i++) {
            if (grants.get(texts + i) != id.charAt(i)) {
                return false;
            }
        }
        return true;
    }

    @Override
    public RememberedAnswer get(int place) {
        ByteBuffer grant = grants.duplicate().clear().position(place);
        LogTime answered = new LogTime(grant.getLong());
        long payload = grant.getLong();
        SessionId session = new SessionId(position(grant));
        HostIncarnation incarnation = new HostIncarnation(position(grant));
        Fence fence = new Fence(position(grant));
        LogTime expires = new LogTime(grant.getLong());
        boolean hostOpensResource = grant.get() != 0;
        byte[] texts = new byte[grant.getInt()];
        grant.get(texts);
        String[] lines = new String(texts, StandardCharsets.UTF_8).split(END, -1);
        int warnings = ROUTES + 2 * Integer.parseInt(lines[ROUTES - 1]);
        Granted granted = new Granted(
                session,
                new UserName(lines[1]),
                new HostId(lines[2]),
                lines[3],
                incarnation,
                fence,
                expires,
                DecisionRule.valueOf(lines[4]),
                warnings(lines, warnings),
                routes(lines, warnings),
                hostOpensResource);
        return new RememberedAnswer(new RequestId(lines[0]), payload, answered, granted);
    }

    private static LogPosition position(ByteBuffer grant) {
        return new LogPosition(grant.getLong(), grant.getInt());
    }

    private static List<LimitFinding> warnings(String[] lines, int first) {
        List<LimitFinding> warnings = new ArrayList<>();
        for (int i = first; i < lines.length; i += 4) {
            warnings.add(new LimitFinding(
                    LimitKind.valueOf(lines[i]),
                    Integer.parseInt(lines[i + 1]),
                    Integer.parseInt(lines[i + 2]),
                    OverLimitPolicy.valueOf(lines[i + 3])));
        }
        return warnings;
    }

    private static List<Route> routes(String[] lines, int end) {
        List<Route> routes = new ArrayList<>();
        for (int i = ROUTES; i < end; i += 2) {
            routes.add(new Route(RouteKind.valueOf(lines[i]), lines[i + 1]));
        }
        return routes;
    }
}
