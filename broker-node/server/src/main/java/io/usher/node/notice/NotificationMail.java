package io.usher.node.notice;

import com.google.common.hash.Hashing;
import io.usher.core.model.Identifier;
import io.usher.node.api.NotificationMessages;
import io.usher.node.siteconfig.ConfigValues;
import io.usher.node.siteconfig.section.MailSection;
import jakarta.activation.DataHandler;
import jakarta.mail.MessagingException;
import jakarta.mail.Session;
import jakarta.mail.internet.InternetAddress;
import jakarta.mail.internet.MimeMessage;
import jakarta.mail.util.ByteArrayDataSource;
import java.io.IOException;
import java.nio.charset.StandardCharsets;

/** A notification as an email in plain text. */
final class NotificationMail extends MimeMessage {

    private static final int MAX_SUBJECT = 150;

    private final String messageId;

    NotificationMail(Session session, ConfigValues values, NotificationMessages.Message message)
            throws MessagingException, IOException {
        super(session);
        String from = values.get(MailSection.FROM);
        // The same for each delivery, so that mail systems can drop a duplicate.
        String hash = Hashing.sha256()
                .hashString(message.id() + message.text(), StandardCharsets.UTF_8)
                .toString();
        messageId = "<" + hash.substring(0, 32) + from.substring(from.indexOf('@')) + ">";
        setFrom(new InternetAddress(from));
        for (String recipient : values.get(MailSection.TO)) {
            addRecipient(jakarta.mail.Message.RecipientType.TO, new InternetAddress(recipient));
        }
        // Hosts supply parts of the text. It must neither end the header nor be decoded as an encoded word.
        setSubject("[Usher] " + Identifier.sanitizeText(message.text().replace("=?", "= ?"), MAX_SUBJECT), "UTF-8");
        setHeader("Auto-Submitted", "auto-generated");
        String body = message.text() + "\n\nNotification: " + message.id() + "\n";
        setDataHandler(new DataHandler(new ByteArrayDataSource(body, "text/plain; charset=UTF-8")));
        saveChanges();
    }

    @Override
    protected void updateMessageID() throws MessagingException {
        setHeader("Message-ID", messageId);
    }
}
