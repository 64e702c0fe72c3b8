package io.usher.node.api.report;

import com.google.common.collect.Streams;
import io.grpc.stub.StreamObserver;
import io.usher.core.model.LogTime;
import io.usher.core.model.factor.Factor;
import io.usher.core.model.factor.FactorKind;
import io.usher.core.model.factor.UserFactors;
import io.usher.core.model.security.GroupName;
import io.usher.core.model.security.NameForm;
import io.usher.core.model.security.SignIn;
import io.usher.core.model.security.SignInMethod;
import io.usher.core.model.security.UserName;
import io.usher.core.model.security.UserRecord;
import io.usher.core.model.session.Session;
import io.usher.core.state.BrokerView;
import io.usher.core.state.SecurityView;
import io.usher.node.api.access.ActivityScope;
import io.usher.node.api.call.Calls;
import io.usher.node.api.call.Listing;
import io.usher.node.api.call.Page;
import io.usher.node.api.field.InvalidFieldsException;
import io.usher.node.replication.Freshness;
import io.usher.proto.v1.GetKnownGroupsRequest;
import io.usher.proto.v1.GetKnownGroupsResponse;
import io.usher.proto.v1.KnownUser;
import io.usher.proto.v1.ListUsersRequest;
import io.usher.proto.v1.ListUsersResponse;
import io.usher.proto.v1.UserServiceGrpc;
import java.util.Collections;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Serves the gRPC service for users. The list is merged from the tables that name users. */
public final class UserGrpc extends UserServiceGrpc.UserServiceImplBase {
    private static final int MAX_GROUPS = 10_000;

    private final Calls calls;

    public UserGrpc(Calls calls) {
        this.calls = calls;
    }

    @Override
    public void listUsers(ListUsersRequest request, StreamObserver<ListUsersResponse> observer) {
        calls.answer(observer, call -> {
            if (request.getUserContains().length() > UserName.MAX_LENGTH) {
                throw InvalidFieldsException.of(
                        "user_contains", "must have at most " + UserName.MAX_LENGTH + " characters");
            }
            Page page = Page.of(
                    request.getPageSize(),
                    request.getPageToken(),
                    "ListUsers",
                    request.getUserContains(),
                    Boolean.toString(request.getWithoutSecondFactor()));
            return call.read(
                            request.getConsistency(),
                            ActivityScope.guarded("listing users", view -> list(view, request, page)))
                    .thenApply(found -> ListUsersResponse.newBuilder()
                            .setHeader(call.header(found))
                            .addAllUsers(found.value().objects())
                            .setNextPageToken(found.value().nextToken(page))
                            .build());
        });
    }

    @Override
    public void getKnownGroups(GetKnownGroupsRequest request, StreamObserver<GetKnownGroupsResponse> observer) {
        calls.answer(
                observer,
                call -> call.read(Freshness.STALE, UserGrpc::groups)
                        .thenApply(found -> GetKnownGroupsResponse.newBuilder()
                                .setHeader(call.header(found))
                                .addAllGroups(found.value().stream()
                                        .limit(MAX_GROUPS)
                                        .sorted()
                                        .toList())
                                .setTruncated(found.value().size() > MAX_GROUPS)
                                .build()));
    }

    private static List<String> groups(BrokerView view) {
        return view.security().knownGroups().all().stream()
                .flatMap(known -> known.groups().stream())
                .map(GroupName::value)
                .distinct()
                .limit(MAX_GROUPS + 1L)
                .toList();
    }

    /** One pass that keeps no more than a page, since no command is applied meanwhile. */
    private Listing<KnownUser> list(BrokerView view, ListUsersRequest request, Page page) {
        NameForm names = view.names();
        LogTime now = calls.logTime();
        String part = NameForm.spelling(request.getUserContains());
        String after = page.after().orElse("");
        NavigableMap<String, UserName> first = new TreeMap<>();
        mentioned(view, now).forEach(user -> {
            String key = names.user(user);
            boolean isOnPage =
                    key.compareTo(after) > 0 && (first.size() <= page.size() || key.compareTo(first.lastKey()) < 0);
            if (isOnPage
                    && key.contains(part)
                    && (!request.getWithoutSecondFactor() || factors(view, user).isEmpty())) {
                first.put(key, user);
                if (first.size() > page.size() + 1) {
                    first.remove(first.lastKey());
                }
            }
        });
        return Listing.of(page, first.values(), names::user, user -> true).map(user -> describe(view, user, now));
    }

    /** Returns every user whom the site knows, some of them several times. */
    public static Stream<UserName> mentioned(BrokerView view, LogTime now) {
        SecurityView security = view.security();
        Stream<UserName> remembered = Stream.of(
                        security.knownGroups(), security.knownBrowsers(), security.linkedAccounts())
                .<UserRecord>flatMap(table -> table.all().stream())
                .filter(known -> !known.isOver(now))
                .map(UserRecord::user);
        return Streams.concat(
                remembered,
                // The name in a certificate is not an account.
                security.signIns().all().stream()
                        .filter(signIn -> signIn.claims().method() != SignInMethod.CALLER && !signIn.isOver(now))
                        .map(SignIn::user),
                security.secondFactors().users().stream().map(UserFactors::user),
                view.sessions().stream().map(Session::user));
    }

    private static List<FactorKind> factors(BrokerView view, UserName user) {
        return view.security().secondFactors().of(user).stream()
                .flatMap(own -> own.factors().stream())
                .map(Factor::kind)
                .toList();
    }

    private static KnownUser describe(BrokerView view, UserName user, LogTime now) {
        List<FactorKind> factors = factors(view, user);
        return KnownUser.newBuilder()
                .setUser(view.names().user(user))
                .setSignedIn(view.security().signIns().of(user).stream().anyMatch(one -> isLive(view, one, now)))
                .setSessionCount(view.sessionsOf(user).size())
                .setTotp(factors.contains(FactorKind.TOTP))
                .setPasskeys(Collections.frequency(factors, FactorKind.PASSKEY))
                .build();
    }

    private static boolean isLive(BrokerView view, SignIn signIn, LogTime now) {
        return !signIn.isLink() && !signIn.under(view.securitySettings()).isOver(now) && view.isAuthenticated(signIn);
    }
}
