package io.usher.node.api.siteconfig;

import com.google.common.base.Ascii;
import com.google.protobuf.util.Timestamps;
import io.grpc.Context;
import io.usher.node.api.call.Call;
import io.usher.node.api.field.InvalidFieldsException;
import io.usher.node.config.AcmeSettings;
import io.usher.node.pki.PemFiles;
import io.usher.node.replication.Freshness;
import io.usher.node.siteconfig.ConfigValues;
import io.usher.node.siteconfig.section.PortalSection;
import io.usher.node.tls.ServerCertificate;
import io.usher.node.tls.SuppliedCertificate;
import io.usher.node.wire.ConfigTexts;
import io.usher.proto.v1.InstallPortalCertificateRequest;
import io.usher.proto.v1.InstallPortalCertificateResponse;
import io.usher.proto.v1.UpdateSiteConfigRequest;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ForkJoinPool;
import java.util.stream.Stream;

/** Turns the files of a certificate into a change of the portal's section. */
record CertificateUpload(ConfigUpdates updates, Call call, InstallPortalCertificateRequest request) {
    private static final int MAX_FILES = 8;
    private static final int MAX_FILE_BYTES = 64 << 10;
    private static final int MAX_NAME = 64;

    CompletionStage<InstallPortalCertificateResponse> run() {
        Map<Path, byte[]> files = files();
        // The key derivation of a PFX file takes too long for the thread of a connection.
        return call.read(Freshness.LINEARIZABLE, view -> view.config().values(PortalSection.NAMES.name()))
                .thenComposeAsync(
                        present -> save(files, present.value()),
                        Context.current().fixedContextExecutor(ForkJoinPool.commonPool()));
    }

    private Map<Path, byte[]> files() {
        if (request.getFilesCount() == 0
                || request.getFilesCount() > MAX_FILES
                || request.getFilesList().stream()
                        .anyMatch(file -> file.getContent().size() > MAX_FILE_BYTES)) {
            throw InvalidFieldsException.of("files", "must be 1 to " + MAX_FILES + " files of at most 64 KiB each");
        }
        Map<Path, byte[]> files = new LinkedHashMap<>();
        for (var file : request.getFilesList()) {
            String name = Ascii.truncate(file.getName(), MAX_NAME, "...").replaceAll("[^\\w. -]", "_");
            boolean isUnique = !name.isEmpty() && !files.containsKey(Path.of(name));
            files.put(
                    Path.of(isUnique ? name : "file #" + (files.size() + 1)),
                    file.getContent().toByteArray());
        }
        return files;
    }

    private CompletionStage<InstallPortalCertificateResponse> save(Map<Path, byte[]> files, List<String> present) {
        try {
            SuppliedCertificate supplied = SuppliedCertificate.of(files, request::getPassword, Instant.now());
            ServerCertificate certificate = supplied.certificate();
            List<String> names = names(present, certificate);
            return updates.run(call, update(certificate, names))
                    .thenApply(saved -> InstallPortalCertificateResponse.newBuilder()
                            .setHeader(saved.getHeader())
                            .addAllDnsNames(
                                    names.stream().filter(certificate::covers).toList())
                            .setExpireTime(
                                    Timestamps.fromMillis(certificate.expiry().toEpochMilli()))
                            .addAllNotes(supplied.notes())
                            .addAllNotes(names.stream()
                                    .filter(name -> !certificate.covers(name))
                                    .map(name -> "The certificate does not cover " + name + ".")
                                    .toList())
                            .build());
        } catch (IOException | GeneralSecurityException e) {
            throw InvalidFieldsException.of("files", String.valueOf(e.getMessage()));
        }
    }

    private List<String> names(List<String> present, ServerCertificate certificate) {
        List<String> certified =
                certificate.names().stream().filter(AcmeSettings::isDomainName).toList();
        return Stream.of(request.getDnsNamesList(), present, certified)
                .filter(names -> !names.isEmpty())
                .findFirst()
                .orElseThrow(() -> InvalidFieldsException.of(
                        "dns_names", "the " + certificate + " has no single DNS name; give the one that users type"));
    }

    private UpdateSiteConfigRequest update(ServerCertificate certificate, List<String> names) throws IOException {
        X509Certificate[] chain = certificate.chain().toArray(X509Certificate[]::new);
        ConfigValues values = ConfigValues.NONE
                .with(PortalSection.NAMES, names.toArray(String[]::new))
                .with(PortalSection.CERTIFICATE, PemFiles.text(chain))
                .with(PortalSection.KEY, PemFiles.text(certificate.key()));
        return UpdateSiteConfigRequest.newBuilder()
                .addAllChanges(ConfigTexts.toProto(values.texts()))
                .setRequestId(request.getRequestId())
                .setValidateOnly(request.getValidateOnly())
                .build();
    }
}
