package io.usher.node.api.caller;

import com.google.common.collect.Sets;
import io.grpc.health.v1.HealthGrpc;
import io.grpc.reflection.v1.ServerReflectionGrpc;
import io.usher.core.model.security.Role;
import io.usher.proto.v1.AcmeServiceGrpc;
import io.usher.proto.v1.ActionServiceGrpc;
import io.usher.proto.v1.AgentServiceGrpc;
import io.usher.proto.v1.ApplicationServiceGrpc;
import io.usher.proto.v1.AssignmentServiceGrpc;
import io.usher.proto.v1.AuditServiceGrpc;
import io.usher.proto.v1.BackupServiceGrpc;
import io.usher.proto.v1.BindingServiceGrpc;
import io.usher.proto.v1.BrokerServiceGrpc;
import io.usher.proto.v1.CertificateAuthorityServiceGrpc;
import io.usher.proto.v1.ClusterServiceGrpc;
import io.usher.proto.v1.DecisionServiceGrpc;
import io.usher.proto.v1.EnrollmentServiceGrpc;
import io.usher.proto.v1.FolderServiceGrpc;
import io.usher.proto.v1.GatewayConfigServiceGrpc;
import io.usher.proto.v1.GatewayServiceGrpc;
import io.usher.proto.v1.HostHealthServiceGrpc;
import io.usher.proto.v1.HostIdentityServiceGrpc;
import io.usher.proto.v1.HostServiceGrpc;
import io.usher.proto.v1.LoadHistoryServiceGrpc;
import io.usher.proto.v1.LogonServiceGrpc;
import io.usher.proto.v1.NotificationServiceGrpc;
import io.usher.proto.v1.PoolServiceGrpc;
import io.usher.proto.v1.QueueServiceGrpc;
import io.usher.proto.v1.ReplayServiceGrpc;
import io.usher.proto.v1.ReportServiceGrpc;
import io.usher.proto.v1.ResourceServiceGrpc;
import io.usher.proto.v1.RoleServiceGrpc;
import io.usher.proto.v1.ScalingServiceGrpc;
import io.usher.proto.v1.ScheduleServiceGrpc;
import io.usher.proto.v1.SecondFactorServiceGrpc;
import io.usher.proto.v1.SessionServiceGrpc;
import io.usher.proto.v1.SettingsServiceGrpc;
import io.usher.proto.v1.ShadowServiceGrpc;
import io.usher.proto.v1.SharedAddressServiceGrpc;
import io.usher.proto.v1.SignInAttemptServiceGrpc;
import io.usher.proto.v1.SignInServiceGrpc;
import io.usher.proto.v1.SiteConfigServiceGrpc;
import io.usher.proto.v1.SiteServiceGrpc;
import io.usher.proto.v1.UserServiceGrpc;
import io.usher.proto.v1.WhatIfServiceGrpc;
import java.util.Collections;
import java.util.EnumSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * The access table: which roles may make which call. A call without an entry is refused to every caller. Restrictions
 * to the caller's own objects, a client's own user and an agent's own host, are checked where the request is read.
 */
public final class AccessTable {

    /** Every role of the site. */
    static final Set<Role> EVERYBODY = Collections.unmodifiableSet(EnumSet.allOf(Role.class));

    public static final Set<Role> READERS = roles(Role.ADMIN, Role.OPERATOR, Role.AUDITOR);
    /** Agents only for their own host. */
    static final Set<Role> READERS_AND_AGENTS = roles(Role.ADMIN, Role.OPERATOR, Role.AUDITOR, Role.AGENT);

    public static final Set<Role> OPERATORS = roles(Role.ADMIN, Role.OPERATOR);
    public static final Set<Role> ADMINISTRATORS = roles(Role.ADMIN);
    static final Set<Role> AGENTS = roles(Role.AGENT);
    public static final Set<Role> PORTALS = roles(Role.PORTAL);
    static final Set<Role> READERS_AND_PORTALS = roles(Role.ADMIN, Role.OPERATOR, Role.AUDITOR, Role.PORTAL);
    /** Roles that see the names in the access record. Not auditors, since monitoring has that role. */
    static final Set<Role> REPORTERS = roles(Role.ADMIN, Role.REPORTER);

    /** Roles that ask for sessions. */
    static final Set<Role> USERS = roles(Role.ADMIN, Role.GATEWAY, Role.CLIENT);
    /** Roles that ask for sessions of any user. */
    public static final Set<Role> FOR_ANYBODY = roles(Role.ADMIN, Role.GATEWAY);

    /** Roles that see the resources of any user. */
    public static final Set<Role> READERS_FOR_ANYBODY = roles(Role.ADMIN, Role.OPERATOR, Role.AUDITOR, Role.GATEWAY);

    /** Roles that cancel queue entries; clients only their own. */
    static final Set<Role> USERS_AND_OPERATORS = roles(Role.ADMIN, Role.OPERATOR, Role.GATEWAY, Role.CLIENT);

    /** Every role that queries brokers; not agents, which get their data over their own stream. */
    static final Set<Role> CALLERS = roles(Role.ADMIN, Role.OPERATOR, Role.AUDITOR, Role.GATEWAY, Role.CLIENT);

    private static final Set<Role> MACHINES = roles(Role.AGENT, Role.GATEWAY, Role.PORTAL);

    private static final Map<String, Set<Role>> ROWS = new TreeMap<>();

    static {
        site();
        catalogue();
        hosts();
        sessions();
        signIns();
        questions();
        reports();
    }

    private AccessTable() {}

    /**
     * Returns the roles that may make a call.
     *
     * @param method its full name, service/method
     * @return empty for a call without an entry
     */
    public static Optional<Set<Role>> rolesOf(String method) {
        return Optional.ofNullable(ROWS.get(method));
    }

    /** Returns the calls that have an entry. */
    public static Set<String> methods() {
        return Collections.unmodifiableSet(ROWS.keySet());
    }

    /**
     * Returns those of a call's roles with which a program's credential may make it. A program with the role gateway
     * requests and reads sessions, but does nothing that a gateway does as a machine of the site.
     */
    public static Set<Role> ofPrograms(String method, Set<Role> roles) {
        boolean isForMachines = MACHINES.containsAll(roles)
                || method.equals(GatewayServiceGrpc.getRemoveGatewayMethod().getFullMethodName())
                || method.equals(HostServiceGrpc.getListAgentlessHostsMethod().getFullMethodName());
        return isForMachines ? Sets.difference(roles, MACHINES) : roles;
    }

    /** Whether an authenticated caller without any role may make the call. */
    public static boolean isOpen(Set<Role> roles) {
        return roles.equals(EVERYBODY);
    }

    /**
     * Whether a caller without a certificate may make the call: an enrolling caller, which presents a join token
     * instead, or a machine that renews an expired certificate.
     */
    public static boolean allowsUnauthenticated(String method) {
        return method.equals(EnrollmentServiceGrpc.getEnrollMethod().getFullMethodName())
                || method.equals(
                        EnrollmentServiceGrpc.getRenewCertificateMethod().getFullMethodName());
    }

    private static void site() {
        rows(SiteServiceGrpc.SERVICE_NAME, READERS, "GetSite", "GetSecuritySettings");
        rows(SiteServiceGrpc.SERVICE_NAME, READERS_AND_PORTALS, "GetBranding");
        rows(SiteServiceGrpc.SERVICE_NAME, ADMINISTRATORS, "UpdateBranding");
        rows(SiteServiceGrpc.SERVICE_NAME, ADMINISTRATORS, "UpdateSite", "UpgradeSite", "UpdateSecuritySettings");
        rows(SiteConfigServiceGrpc.SERVICE_NAME, READERS, "GetSiteConfig");
        rows(SiteConfigServiceGrpc.SERVICE_NAME, ADMINISTRATORS, "UpdateSiteConfig", "TestSiteConfig");
        rows(SiteConfigServiceGrpc.SERVICE_NAME, ADMINISTRATORS, "InstallPortalCertificate");
        // Each change also needs its own role.
        rows(SettingsServiceGrpc.SERVICE_NAME, ADMINISTRATORS, "ChangeSettings");
        rows(BrokerServiceGrpc.SERVICE_NAME, READERS, "GetBroker", "ListBrokers", "WatchBrokers");
        rows(BrokerServiceGrpc.SERVICE_NAME, READERS, "ListWaitingBrokers");
        rows(BrokerServiceGrpc.SERVICE_NAME, withReporters(CALLERS), "ListEndpoints");
        rows(BrokerServiceGrpc.SERVICE_NAME, ADMINISTRATORS, "AddBroker", "RemoveBroker", "UpdateBroker");
        rows(BrokerServiceGrpc.SERVICE_NAME, OPERATORS, "PromoteBroker");
        rows(GatewayServiceGrpc.SERVICE_NAME, READERS, "ListGateways");
        rows(GatewayServiceGrpc.SERVICE_NAME, roles(Role.ADMIN, Role.GATEWAY, Role.PORTAL), "RemoveGateway");
        rows(GatewayServiceGrpc.SERVICE_NAME, roles(Role.GATEWAY, Role.PORTAL), "RegisterGateway");
        rows(GatewayConfigServiceGrpc.SERVICE_NAME, roles(Role.GATEWAY, Role.PORTAL), "SyncGatewayConfig");
        rows(SharedAddressServiceGrpc.SERVICE_NAME, ADMINISTRATORS, "SetSharedAddress", "RemoveSharedAddress");
        rows(SharedAddressServiceGrpc.SERVICE_NAME, roles(Role.PORTAL), "GetPortalIdentity");
        rows(BackupServiceGrpc.SERVICE_NAME, ADMINISTRATORS, "SaveBackup", "StartBackups");
        rows(ClusterServiceGrpc.SERVICE_NAME, READERS, "GetClusterStatus", "GetBrokerStatus", "GetStateDigest");
        rows(ClusterServiceGrpc.SERVICE_NAME, ADMINISTRATORS, "SetLogTime");
        rows(RoleServiceGrpc.SERVICE_NAME, ADMINISTRATORS, "GrantRole", "RevokeRole");
        rows(RoleServiceGrpc.SERVICE_NAME, READERS, "ListRoleGrants");
        rows(EnrollmentServiceGrpc.SERVICE_NAME, ADMINISTRATORS, "CreateJoinToken", "RevokeJoinToken");
        rows(EnrollmentServiceGrpc.SERVICE_NAME, ADMINISTRATORS, "RevokeCertificates", "RevokeCredential");
        rows(EnrollmentServiceGrpc.SERVICE_NAME, READERS, "ListJoinTokens", "ListCredentials");
        rows(EnrollmentServiceGrpc.SERVICE_NAME, ADMINISTRATORS, "CreateCredential", "RotateCredential");
        rows(EnrollmentServiceGrpc.SERVICE_NAME, EVERYBODY, "Enroll", "RenewCertificate", "RevokeLogin");
        rows(CertificateAuthorityServiceGrpc.SERVICE_NAME, READERS, "GetAuthorityStatus");
        rows(CertificateAuthorityServiceGrpc.SERVICE_NAME, ADMINISTRATORS, "StartRotation", "SkipRenewals");
        rows(CertificateAuthorityServiceGrpc.SERVICE_NAME, EVERYBODY, "FollowRotation");
        rows(AuditServiceGrpc.SERVICE_NAME, roles(Role.ADMIN, Role.AUDITOR), "ListAuditEntries");
        rows(AuditServiceGrpc.SERVICE_NAME, ADMINISTRATORS, "RevertChange");
        rows(RoleServiceGrpc.SERVICE_NAME, EVERYBODY, "GetCaller");
        rows(HealthGrpc.SERVICE_NAME, EVERYBODY, "Check", "Watch");
        rows(ServerReflectionGrpc.SERVICE_NAME, READERS, "ServerReflectionInfo");
    }

    private static void catalogue() {
        rows(LoadHistoryServiceGrpc.SERVICE_NAME, READERS, "GetLoadHistory");
        rows(PoolServiceGrpc.SERVICE_NAME, READERS, "GetPool", "ListPools", "ListPoolUsage");
        rows(PoolServiceGrpc.SERVICE_NAME, ADMINISTRATORS, "CreatePool", "UpdatePool", "DeletePool");
        rows(PoolServiceGrpc.SERVICE_NAME, ADMINISTRATORS, "CheckTemplate", "ResumePool");
        rows(PoolServiceGrpc.SERVICE_NAME, OPERATORS, "ControlPoolLogons");
        rows(FolderServiceGrpc.SERVICE_NAME, READERS, "GetFolder", "ListFolders");
        rows(FolderServiceGrpc.SERVICE_NAME, ADMINISTRATORS, "CreateFolder", "UpdateFolder", "DeleteFolder");
        rows(ResourceServiceGrpc.SERVICE_NAME, READERS, "GetResource", "ListResources");
        rows(ResourceServiceGrpc.SERVICE_NAME, ADMINISTRATORS, "CreateResource", "UpdateResource", "DeleteResource");
        rows(ResourceServiceGrpc.SERVICE_NAME, CALLERS, "ListUserResources");
        rows(ApplicationServiceGrpc.SERVICE_NAME, ADMINISTRATORS, "ListInstalledApplications", "GetApplicationIcon");
        rows(ApplicationServiceGrpc.SERVICE_NAME, ADMINISTRATORS, "CheckApplication");
        rows(NotificationServiceGrpc.SERVICE_NAME, READERS, "ListNotificationRules", "ListNotifications");
        rows(NotificationServiceGrpc.SERVICE_NAME, ADMINISTRATORS, "SetNotificationRule", "DeleteNotificationRule");
        rows(ScheduleServiceGrpc.SERVICE_NAME, READERS, "GetSchedule", "ListSchedules");
        rows(ScheduleServiceGrpc.SERVICE_NAME, ADMINISTRATORS, "CreateSchedule", "UpdateSchedule", "DeleteSchedule");
    }

    private static void hosts() {
        rows(HostServiceGrpc.SERVICE_NAME, ADMINISTRATORS, "MoveHost");
        rows(HostServiceGrpc.SERVICE_NAME, READERS, "DescribeHost", "ListHosts", "WatchHosts");
        rows(HostServiceGrpc.SERVICE_NAME, READERS_AND_AGENTS, "GetHost");
        rows(HostServiceGrpc.SERVICE_NAME, ADMINISTRATORS, "AddHost", "UpdateHost");
        rows(HostServiceGrpc.SERVICE_NAME, roles(Role.ADMIN, Role.AGENT), "DeleteHost");
        rows(HostServiceGrpc.SERVICE_NAME, READERS_FOR_ANYBODY, "ListAgentlessHosts");
        rows(HostServiceGrpc.SERVICE_NAME, OPERATORS, "ControlHostLogons", "StartHost", "StopHost");
        rows(HostServiceGrpc.SERVICE_NAME, ADMINISTRATORS, "ResetHost");
        rows(HostHealthServiceGrpc.SERVICE_NAME, OPERATORS, "CheckHost", "GetHostUsage", "EndJobs");
        rows(HostHealthServiceGrpc.SERVICE_NAME, USERS, "ReportLogon");
        rows(HostIdentityServiceGrpc.SERVICE_NAME, ADMINISTRATORS, "TrustHost");
        rows(HostIdentityServiceGrpc.SERVICE_NAME, roles(Role.GATEWAY, Role.PORTAL), "ReportHostIdentity");
        rows(AgentServiceGrpc.SERVICE_NAME, roles(Role.AGENT, Role.GATEWAY), "Connect");
        rows(BindingServiceGrpc.SERVICE_NAME, READERS, "GetBinding", "ListBindings");
        rows(BindingServiceGrpc.SERVICE_NAME, ADMINISTRATORS, "CreateBinding", "DeleteBinding");
        rows(ActionServiceGrpc.SERVICE_NAME, READERS, "ListActions");
        rows(ActionServiceGrpc.SERVICE_NAME, OPERATORS, "RequestActions");
        rows(ShadowServiceGrpc.SERVICE_NAME, OPERATORS, "StartShadow");
        rows(ScalingServiceGrpc.SERVICE_NAME, READERS, "ListScalingAdvice", "WatchScalingAdvice");
    }

    private static void sessions() {
        rows(SessionServiceGrpc.SERVICE_NAME, USERS, "AssignSession");
        rows(AssignmentServiceGrpc.SERVICE_NAME, USERS, "StreamAssignments");
        rows(SessionServiceGrpc.SERVICE_NAME, READERS, "WatchSessions");
        rows(SessionServiceGrpc.SERVICE_NAME, READERS_FOR_ANYBODY, "GetSession", "ListSessions");
        rows(SessionServiceGrpc.SERVICE_NAME, OPERATORS, "DisconnectSession", "EndSession");
        rows(QueueServiceGrpc.SERVICE_NAME, USERS, "WatchAssignment");
        rows(QueueServiceGrpc.SERVICE_NAME, READERS, "ListQueueEntries");
        rows(QueueServiceGrpc.SERVICE_NAME, USERS_AND_OPERATORS, "CancelQueueEntry");
    }

    private static void signIns() {
        // Only a portal signs in another person than the caller.
        rows(SignInServiceGrpc.SERVICE_NAME, READERS_AND_PORTALS, "CreateSignIn", "GetSignIn", "DeleteSignIn");
        rows(SecondFactorServiceGrpc.SERVICE_NAME, PORTALS, "GetSecondFactorOptions", "CreateChallenge");
        rows(SecondFactorServiceGrpc.SERVICE_NAME, PORTALS, "VerifySecondFactor", "EnrollSecondFactor");
        rows(SecondFactorServiceGrpc.SERVICE_NAME, READERS, "ListSecondFactors");
        rows(SecondFactorServiceGrpc.SERVICE_NAME, OPERATORS, "ResetSecondFactors");
        rows(SignInServiceGrpc.SERVICE_NAME, OPERATORS, "SignOutUser");
        rows(SignInServiceGrpc.SERVICE_NAME, READERS, "ListSignIns");
        rows(SignInServiceGrpc.SERVICE_NAME, PORTALS, "RedeemSignInLink", "ConfirmSignIn");
        rows(SignInAttemptServiceGrpc.SERVICE_NAME, PORTALS, "BeginSignInAttempt", "FinishSignInAttempt");
        rows(SignInAttemptServiceGrpc.SERVICE_NAME, OPERATORS, "UnlockSignIn");
        rows(AcmeServiceGrpc.SERVICE_NAME, PORTALS, "CreateAcmeChallenge", "GetAcmeChallenge", "DeleteAcmeChallenge");
        rows(
                LogonServiceGrpc.SERVICE_NAME,
                PORTALS,
                "CheckPassword",
                "PrepareLogon",
                "GetAccountGroups",
                "EndOwnSession",
                "GetScreenLock");
    }

    private static void questions() {
        rows(DecisionServiceGrpc.SERVICE_NAME, READERS, "ExplainDecision", "ListDecisions");
        rows(WhatIfServiceGrpc.SERVICE_NAME, READERS, "Forecast", "ForecastWeek");
        rows(ReplayServiceGrpc.SERVICE_NAME, READERS, "Replay");
    }

    private static void reports() {
        rows(ReportServiceGrpc.SERVICE_NAME, REPORTERS, "ListAccessEvents");
        rows(ReportServiceGrpc.SERVICE_NAME, withReporters(OPERATORS), "ListSignInProblems");
        rows(UserServiceGrpc.SERVICE_NAME, READERS, "ListUsers");
        rows(UserServiceGrpc.SERVICE_NAME, ADMINISTRATORS, "GetKnownGroups");
        // With names only for reporters.
        rows(ReportServiceGrpc.SERVICE_NAME, withReporters(READERS), "ListAccessTotals");
    }

    private static Set<Role> withReporters(Set<Role> others) {
        return roles(Role.REPORTER, others.toArray(Role[]::new));
    }

    private static void rows(String service, Set<Role> roles, String... methods) {
        for (String method : methods) {
            ROWS.put(service + "/" + method, roles);
        }
    }

    private static Set<Role> roles(Role first, Role... others) {
        return Collections.unmodifiableSet(EnumSet.of(first, others));
    }
}
