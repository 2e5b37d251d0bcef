package wshub

// The close codes, which pusher:error uses too. Pusher's clients give up after 4000 to 4099, reconnect later after
// 4100 to 4199, and reconnect at once after 4200 to 4299.
const (
	closeNormal     = 1000
	closeMalformed  = 1002
	closeNotUTF8    = 1007
	closeOversized  = 1009
	firstPusherCode = 4000
	closeNoApp      = 4001
	closeDisabled   = 4003
	closeBinary     = 4003 // Pusher uses this code for both
	closeOverQuota  = 4004
	closeNoPath     = 4005
	closeVersion    = 4006
	closeProtocol   = 4007
	closeForbidden  = 4009
	closeOverfull   = 4100
	closeReconnect  = 4200
	closePongMissed = 4201
	errTooOften     = 4301 // too many client events; the socket stays open
	errWatchlist    = 4302 // too many users on a watchlist; the socket stays open
)
