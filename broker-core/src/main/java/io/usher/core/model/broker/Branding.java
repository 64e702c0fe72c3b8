package io.usher.core.model.broker;

import io.usher.core.model.Identifier;
import io.usher.core.model.resource.PngDataUrl;
import java.util.regex.Pattern;

/**
 * How the portal presents the site. Each text is empty unless it is set.
 *
 * @param title the name that users see
 * @param logo a PNG as a data URL; not SVG, which can contain scripts
 * @param color the accent color, as #rrggbb
 * @param helpDesk how to reach the help desk
 */
public record Branding(String title, String logo, String color, String signInNotice, String helpDesk) {

    private static final int MAX_TITLE = 64;
    private static final int MAX_LOGO_BYTES = 64 << 10;
    private static final int MAX_NOTICE = 2_000;
    private static final int MAX_HELP_DESK = 200;
    private static final Pattern COLOR = Pattern.compile("(#[0-9A-Fa-f]{6})?");

    public static final Branding NONE = new Branding("", "", "", "", "");

    public Branding {
        requireTitle(title);
        requireLogo(logo);
        requireColor(color);
        requireNotice(signInNotice);
        requireHelpDesk(helpDesk);
    }

    /** Returns a valid title, and throws for any other. */
    public static String requireTitle(String title) {
        return Identifier.requireText("title", title, MAX_TITLE);
    }

    /** Returns a valid logo, and throws for any other. */
    public static String requireLogo(String logo) {
        if (!logo.isEmpty()) {
            PngDataUrl.require(logo, MAX_LOGO_BYTES, "400 by 100");
        }
        return logo;
    }

    /** Returns a valid color, and throws for any other. */
    public static String requireColor(String color) {
        if (!COLOR.matcher(color).matches()) {
            throw new IllegalArgumentException("must be # and six hexadecimal digits, such as #00558c, or empty");
        }
        return color;
    }

    /** Returns a valid notice, and throws for any other. Its only control characters are line feeds. */
    public static String requireNotice(String notice) {
        Identifier.requireText("notice", notice.replace('\n', ' '), MAX_NOTICE);
        return notice;
    }

    /** Returns a valid contact, and throws for any other. */
    public static String requireHelpDesk(String contact) {
        return Identifier.requireText("contact", contact, MAX_HELP_DESK);
    }
}
