package io.ottla.broker.console.oidc;

import static io.ottla.broker.console.oidc.HostedProvider.scopesIn;

import io.ottla.broker.console.request.Query;
import java.util.List;

/**
 * For tests: what a provider's documentation says about it, for the account of {@code docs/providers.md} and the user
 * {@code ann}. JSON has apostrophes here. A parameter {@code login} is the authorization request.
 */
interface Habits {
    String document();

    /** A login that asks for another scope fails. */
    List<String> scopes();

    /** Empty text for an opaque token. */
    String accessClaims(Query login);

    String idClaims(Query login);

    default boolean issuesRefreshToken(Query login) {
        return scopesIn(login).contains("offline_access");
    }

    default boolean renews(Query form) {
        return true;
    }

    /** Returns empty text for an error page. */
    default String pageAfterLogout(Query request, boolean hasIdToken) {
        return request.text("post_logout_redirect_uri");
    }

    /** From "Microsoft identity platform and OAuth 2.0 authorization code flow". */
    record Entra() implements Habits {
        private static final String API = "api://APP_ID/kafka";

        @Override
        public String document() {
            return """
                    {'issuer':'@/v2.0','jwks_uri':'@/discovery/v2.0/keys','token_endpoint':'@/oauth2/v2.0/token',
                    'authorization_endpoint':'@/oauth2/v2.0/authorize','end_session_endpoint':'@/oauth2/v2.0/logout',
                    'token_endpoint_auth_methods_supported':['client_secret_post','private_key_jwt','client_secret_basic'],
                    'scopes_supported':['openid','profile','email','offline_access'],'subject_types_supported':['pairwise']}
                    """.replace("@", "https://login.microsoftonline.com/TENANT_ID");
        }

        @Override
        public List<String> scopes() {
            return List.of("openid", "profile", "email", "offline_access", API);
        }

        /** Without the scope of an API, the token is for Microsoft Graph, which alone can check it. */
        @Override
        public String accessClaims(Query login) {
            return scopesIn(login).contains(API) ? "'aud':'APP_ID'," + idClaims(login) : "";
        }

        @Override
        public String idClaims(Query login) {
            return "'sub':'pairwise','roles':['payments']"
                    + (scopesIn(login).contains("profile") ? ",'oid':'object-of-ann'" : "");
        }

        /**
         * The page calls the scope optional, and says that it chooses the API. Users report the error AADSTS90009 for a
         * renewal without it, if the application is its own API.
         */
        @Override
        public boolean renews(Query form) {
            return scopesIn(form).contains(API);
        }
    }

    /** From "OpenID Connect &amp; OAuth 2.0 API". The server is a custom one, or the org's own. */
    record Okta(boolean isCustom) implements Habits {
        @Override
        public String document() {
            String org = "https://YOUR_ORG.okta.com";
            String base = org + (isCustom ? "/oauth2/default" : "/oauth2");
            return """
                    {'issuer':'%s','jwks_uri':'@/v1/keys','token_endpoint':'@/v1/token',
                    'authorization_endpoint':'@/v1/authorize','end_session_endpoint':'@/v1/logout',
                    'scopes_supported':['openid','profile','email','offline_access'],'subject_types_supported':['public']}
                    """.formatted(isCustom ? base : org).replace("@", base);
        }

        @Override
        public List<String> scopes() {
            return List.of("openid", "profile", "email", "offline_access");
        }

        @Override
        public String accessClaims(Query login) {
            return isCustom ? "'aud':'api://default','sub':'ann@example.com','groups':['Everyone','payments']" : "";
        }

        @Override
        public String idClaims(Query login) {
            return "'sub':'00uid'"
                    + (scopesIn(login).contains("profile") ? ",'preferred_username':'ann@example.com'" : "");
        }

        @Override
        public String pageAfterLogout(Query request, boolean hasIdToken) {
            return hasIdToken ? request.text("post_logout_redirect_uri") : "";
        }
    }

    /** From the Amazon Cognito Developer Guide's pages on the endpoints and the tokens of a user pool. */
    record Cognito() implements Habits {
        @Override
        public String document() {
            return """
                    {'issuer':'%1$s','jwks_uri':'%1$s/.well-known/jwks.json','token_endpoint':'%2$s/oauth2/token',
                    'authorization_endpoint':'%2$s/oauth2/authorize','end_session_endpoint':'%2$s/logout',
                    'token_endpoint_auth_methods_supported':['client_secret_basic','client_secret_post'],
                    'scopes_supported':['openid','email','phone','profile'],'subject_types_supported':['public']}
                    """.formatted(
                    "https://cognito-idp.REGION.amazonaws.com/POOL_ID", "https://shop.auth.REGION.amazoncognito.com");
        }

        @Override
        public List<String> scopes() {
            return List.of("openid", "email", "phone", "profile");
        }

        @Override
        public String accessClaims(Query login) {
            return "'sub':'uuid','client_id':'CLIENT_ID','username':'ann','cognito:groups':['payments']";
        }

        @Override
        public String idClaims(Query login) {
            return "'sub':'uuid','cognito:username':'ann','cognito:groups':['payments']";
        }

        @Override
        public boolean issuesRefreshToken(Query login) {
            return true;
        }

        @Override
        public String pageAfterLogout(Query request, boolean hasIdToken) {
            return request.text("client_id").equals("CLIENT_ID") ? request.text("logout_uri") : "";
        }
    }

    /** From "Google OpenID Connect API Reference" and "Using OAuth 2.0 for Web Server Applications". */
    record Google() implements Habits {
        @Override
        public String document() {
            return """
                    {'issuer':'https://accounts.google.com','jwks_uri':'https://www.googleapis.com/oauth2/v3/certs',
                    'token_endpoint':'https://oauth2.googleapis.com/token',
                    'authorization_endpoint':'https://accounts.google.com/o/oauth2/v2/auth',
                    'token_endpoint_auth_methods_supported':['client_secret_post','client_secret_basic'],
                    'scopes_supported':['openid','email','profile'],'subject_types_supported':['public']}
                    """;
        }

        @Override
        public List<String> scopes() {
            return List.of("openid", "email", "profile");
        }

        @Override
        public String accessClaims(Query login) {
            return "";
        }

        @Override
        public String idClaims(Query login) {
            return "'sub':'1076','hd':'example.com'"
                    + (scopesIn(login).contains("email") ? ",'email':'ann@example.com'" : "");
        }

        /** Only a consent yields a refresh token, and {@code ann} has consented before. */
        @Override
        public boolean issuesRefreshToken(Query login) {
            return login.text("access_type").equals("offline")
                    && login.text("prompt").contains("consent");
        }

        @Override
        public boolean renews(Query form) {
            return !scopesIn(form).contains("offline_access");
        }
    }
}
