package io.usher.node.replication.codec;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.InvalidProtocolBufferException;
import io.usher.core.model.broker.SiteSettings;
import io.usher.core.model.security.DomainAlias;
import io.usher.core.model.security.UserDomains;
import io.usher.proto.internal.v1.SiteSettingsRecord;
import java.util.List;
import org.junit.jupiter.api.Test;

class SettingsCodecTest {

    private static final RecordCodec<SiteSettings> CODEC =
            new RecordCodec<>(SiteSettings.class, SiteSettingsRecord.getDescriptor(), "settings");

    @Test
    void keepsWhatDomainsOfUsersMean() {
        SiteSettings settings = SiteSettings.DEFAULTS.with(new UserDomains(
                true, List.of(new DomainAlias("corp", "corp.example"), new DomainAlias("", "corp.example"))));

        assertThat(CODEC.decode(CODEC.encode(settings).newCodedInput())).isEqualTo(settings);
    }

    @Test
    void writesNothingThatReleasesBeforeDoNotKnowWhileDomainsAreDropped() throws InvalidProtocolBufferException {
        assertThat(SiteSettingsRecord.parseFrom(CODEC.encode(SiteSettings.DEFAULTS))
                        .getAllFields()
                        .keySet())
                .extracting(field -> field.getNumber())
                .doesNotContain(230, 231);
    }
}
