package io.usher.node.notice;

import com.google.common.base.Ascii;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.StringValue;
import com.google.protobuf.util.JsonFormat;
import io.usher.node.api.NotificationMessages.Message;
import io.usher.node.siteconfig.section.WebhookSection.Format;
import java.net.URI;
import java.util.Locale;
import java.util.Optional;

/** Writes a notification as a chat service expects it. Its text comes partly from hosts, so it must mention nobody. */
final class WebhookBodies {

    /** The limit of Discord. Those of the others are higher. */
    private static final int MAX_TEXT = 2_000;

    private WebhookBodies() {}

    static String of(Message message, Format format) {
        return switch (format) {
            case USHER -> message.json();
            case TEAMS -> adaptiveCard(quoted(message.text()));
            // Google Chat has no escape for mentions and links, which are in angle brackets.
            case GOOGLE_CHAT -> "{\"text\": " + quoted(message.text().replace("<", "< ")) + "}";
            case DISCORD -> "{\"content\": " + quoted(message.text()) + ", \"allowed_mentions\": {\"parse\": []}}";
        };
    }

    /** Returns the format that the service at a URL is known to need. */
    static Optional<Format> neededAt(URI url) {
        String host = "." + url.getHost().toLowerCase(Locale.ROOT);
        if (host.endsWith(".powerplatform.com") || host.endsWith(".logic.azure.com")) {
            return Optional.of(Format.TEAMS);
        }
        if (host.endsWith(".discord.com") || host.endsWith(".discordapp.com")) {
            return Optional.of(Format.DISCORD);
        }
        return Optional.of(Format.GOOGLE_CHAT).filter(format -> host.equals(".chat.googleapis.com"));
    }

    private static String quoted(String text) {
        try {
            return JsonFormat.printer().print(StringValue.of(Ascii.truncate(text, MAX_TEXT, "...")));
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalStateException("a text could not be written as JSON", e);
        }
    }

    /** Unlike a TextBlock, a TextRun is not read as Markdown. */
    private static String adaptiveCard(String quotedText) {
        return """
                {"type": "message", "attachments": [
                  {"contentType": "application/vnd.microsoft.card.adaptive", "content":
                    {"type": "AdaptiveCard", "version": "1.2", "body":
                      [{"type": "RichTextBlock", "inlines": [{"type": "TextRun", "text": %s}]}]}}]}
                """.formatted(quotedText);
    }
}
