package io.usher.node.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.usher.proto.v1.AuditEntry;
import io.usher.proto.v1.AuditServiceGrpc;
import io.usher.proto.v1.Branding;
import io.usher.proto.v1.GetBrandingRequest;
import io.usher.proto.v1.ListAuditEntriesRequest;
import io.usher.proto.v1.Site;
import io.usher.proto.v1.SiteServiceGrpc;
import io.usher.proto.v1.UpdateBrandingRequest;
import io.usher.proto.v1.UpdateSiteRequest;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The branding of the portal over gRPC. */
class BrandingTest {

    private static final int MAX_LOGO_BYTES = 65_536;

    private final ApiFixture api = new ApiFixture().furnish();

    @AfterEach
    void close() {
        api.close();
    }

    @Test
    void keepsTheLargestLogoAndAuditsOnlyItsSize() {
        update(Branding.newBuilder().setLogo(logo(MAX_LOGO_BYTES)));

        assertThat(branding().getLogo()).isEqualTo(logo(MAX_LOGO_BYTES));
        assertThat(latestChange().getChanges(0).getAfter()).isEqualTo("(PNG of 65536 bytes)");
    }

    @Test
    void namesEveryMalformedFieldAndChangesNothing() {
        Branding.Builder wrong = Branding.newBuilder()
                .setTitle("two\nlines")
                .setLogo(logo(MAX_LOGO_BYTES + 1))
                .setColor("#fff;x")
                .setSignInNotice("x".repeat(2_001))
                .setHelpDesk("555 0100");

        assertThat(Errors.of(() -> update(wrong)).fields())
                .containsExactlyInAnyOrder(
                        "branding.title", "branding.logo", "branding.color", "branding.sign_in_notice");
        assertThat(branding().getHelpDesk()).isEmpty();
    }

    @Test
    void acceptsANoticeWithWindowsLineEndings() {
        update(Branding.newBuilder().setSignInNotice("For staff only.\r\nUse is logged."));

        assertThat(branding().getSignInNotice()).isEqualTo("For staff only.\nUse is logged.");
    }

    @Test
    void aLogoDoesNotKeepOtherChangesOfTheSiteFromBeingReverted() {
        update(Branding.newBuilder().setLogo(logo(MAX_LOGO_BYTES)));

        Site changed = SiteServiceGrpc.newBlockingStub(api.channel)
                .updateSite(UpdateSiteRequest.newBuilder()
                        .setSite(Site.newBuilder().setDisplayName("Bremen"))
                        .build())
                .getSite();

        assertThat(changed.getDisplayName()).isEqualTo("Bremen");
        assertThat(latestChange().getRevertible()).isTrue();
        assertThat(branding().getLogo()).isNotEmpty();
    }

    private static String logo(int bytes) {
        byte[] png = Arrays.copyOf(HexFormat.of().parseHex("89504e470d0a1a0a"), bytes);
        return "data:image/png;base64," + Base64.getEncoder().encodeToString(png);
    }

    private Branding update(Branding.Builder branding) {
        return SiteServiceGrpc.newBlockingStub(api.channel)
                .updateBranding(
                        UpdateBrandingRequest.newBuilder().setBranding(branding).build())
                .getBranding();
    }

    private Branding branding() {
        return SiteServiceGrpc.newBlockingStub(api.channel)
                .getBranding(GetBrandingRequest.getDefaultInstance())
                .getBranding();
    }

    private AuditEntry latestChange() {
        List<AuditEntry> entries = AuditServiceGrpc.newBlockingStub(api.channel)
                .listAuditEntries(ListAuditEntriesRequest.getDefaultInstance())
                .getEntriesList();
        return entries.get(entries.size() - 1);
    }
}
