package io.usher.node.cli.login;

import io.usher.client.CallFailedException;
import io.usher.node.cli.client.BrokerClient;
import io.usher.node.cli.output.Wording;
import io.usher.proto.v1.AuditEntry;
import io.usher.proto.v1.AuditServiceGrpc;
import io.usher.proto.v1.Credential;
import io.usher.proto.v1.EnrollmentServiceGrpc;
import io.usher.proto.v1.ListAuditEntriesRequest;
import io.usher.proto.v1.ListCredentialsRequest;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the credentials of programs whose keys a person may have. */
record PersonalCredentials(BrokerClient broker, String user) {

    /** More than a site can have. */
    private static final int PAGE_SIZE = 1_000;

    /** Returns the ids of those that have the user's name, or that the user has created or rotated. */
    List<String> find() {
        List<String> all = list();
        Set<String> made = all.isEmpty() ? Set.of() : madeByUser();
        return all.stream()
                .filter(name -> made.contains(name) || Wording.id(name).equalsIgnoreCase(user))
                .map(Wording::id)
                .toList();
    }

    private List<String> list() {
        ListCredentialsRequest request =
                ListCredentialsRequest.newBuilder().setPageSize(PAGE_SIZE).build();
        try {
            return broker.call(EnrollmentServiceGrpc.getListCredentialsMethod(), request).getCredentialsList().stream()
                    .map(Credential::getName)
                    .toList();
        } catch (CallFailedException e) {
            // Sites with another CA have none.
            if (e.reason().equals(Optional.of("ENROLLMENT_NOT_SERVED"))) {
                return List.of();
            }
            throw e;
        }
    }

    private Set<String> madeByUser() {
        return Stream.of("CreateCredential", "RotateCredential")
                .map(command -> ListAuditEntriesRequest.newBuilder()
                        .setCommand(command)
                        .setTextContains(user)
                        .setNewestFirst(true)
                        .setPageSize(PAGE_SIZE)
                        .build())
                .flatMap(request ->
                        broker.call(AuditServiceGrpc.getListAuditEntriesMethod(), request).getEntriesList().stream())
                .filter(entry -> entry.getIdentity().replaceFirst("^[^:]*:", "").equalsIgnoreCase(user))
                .flatMap(entry -> entry.getChangesList().stream())
                .map(AuditEntry.Change::getObject)
                .collect(Collectors.toSet());
    }
}
