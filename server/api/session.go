package api

import "time"

// The operations for signing in.
var (
	WhoAmI = get[Identity](v1+"/session", Everybody, Route{
		ID: "whoAmI", Tag: "session", Summary: "Show the caller's name and role",
		Description: "It needs no token. Without one the role is empty, unless the address is open. A wrong token, " +
			"or a session that has ended, gets 401.",
		Relayed: true, Never: []int{403, 503},
	})
	OpenSession = post[SignIn, Session](v1+"/session", Readers|Guests, Route{
		ID: "signIn", Tag: "session", Summary: "Sign in with a token, or with the code of a link",
		Description: "The session's secret is sent like a token, and gives at most the role operate. It works only " +
			"at this node. It ends after 12 hours, when the node restarts, or when its token is removed or gets " +
			"another role. A token has at most 256 sessions, and one more ends the oldest. A token of the role app " +
			"cannot sign in.",
		Example: `{"token":"pogod_example"}`,
		Direct:  true, Timeout: ReadTimeout, Anonymous: true, Problems: []int{400}, Never: []int{503},
	})
	SignOut = del[SignedOut](v1+"/session", Readers, Route{
		ID: "signOut", Tag: "session", Summary: "End the caller's session",
		Description: "With a token in place of a session's secret, nothing ends and signed_out is false.",
		Direct:      true, Timeout: ReadTimeout, Never: []int{503},
	})
	CreateSignInLink = post[Empty, Link](v1+"/session/links", Readers, Route{
		ID: "createSignInLink", Tag: "session", Summary: "Make a link that signs in once",
		Description: "The link is the dashboard's URL, then `#/sign-in?code=CODE`. It works for 5 minutes, at this " +
			"node, and its session has the name of its maker. A session cannot make links.",
		Query: []Parameter{
			text("role", "At most the caller's role. The default is the highest that the caller may give.").
				oneOf("read", "operate"),
		},
		Direct: true, Timeout: ReadTimeout, Problems: []int{400}, Never: []int{503},
	})
)

// SignIn has a token, or the code of a link.
//
// Exactly one of the two.
type SignIn struct {
	Token string `json:"token,omitempty" schema:"minLength: 1"`
	Code  string `json:"code,omitempty" schema:"minLength: 1"` // the code of a link
}

// Identity is the answer of WhoAmI.
type Identity struct {
	Name string `json:"name"`

	// Empty if the caller must sign in.
	Role string `json:"role" schema:"enum: ['', app, read, operate, admin]"`

	Session bool `json:"session"` // the caller can sign out
	Tokens  bool `json:"tokens"`  // the node has tokens to sign in with; false on the node's socket
}

// Session is the answer of OpenSession.
type Session struct {
	Secret    string    `json:"secret"` // is sent like a token
	Name      string    `json:"name"`
	Role      string    `json:"role" schema:"enum: [read, operate]"`
	ExpiresAt time.Time `json:"expires_at"`
}

// SignedOut is the answer of SignOut.
type SignedOut struct {
	SignedOut bool `json:"signed_out"` // false if the caller had no session
}

// Link is the answer of CreateSignInLink.
type Link struct {
	Code      string    `json:"code"` // signs in once, at this node
	Role      string    `json:"role" schema:"enum: [read, operate]"`
	ExpiresAt time.Time `json:"expires_at"`

	Dashboard string `json:"dashboard"` // its URL, if no proxy or tunnel is in between
	Listen    string `json:"listen"`    // the address that the endpoint is bound to
	Open      bool   `json:"open"`      // nobody needs to sign in there
}
