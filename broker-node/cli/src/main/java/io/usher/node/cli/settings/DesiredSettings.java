package io.usher.node.cli.settings;

import com.google.protobuf.Message;
import java.util.List;
import java.util.Map;

/** The settings that a site should have. */
interface DesiredSettings {

    /**
     * Compares the desired objects of a kind with those of the site, in the order in which they are to be changed.
     *
     * @param present the objects of that kind that the site has, by name
     */
    List<ObjectDiff> compare(SettingsKind kind, Map<String, Message> present);
}
