package config

// details continues the meaning of some rows of keys.go. The reference shows it; "pogod config docs" has one line
// for each key, and does not.
var details = map[string]string{
	"[php] watch": "Files in vendor, node_modules, storage, var and directories that begin with a dot do not " +
		"count.",
	"[php] ini": "A value reaches PHP as it is written, but for three forms of php.ini. On, Yes, True, Off, No " +
		"and False are booleans. Constants and numbers with & | ^ ~ ! and parentheses give their result. none and " +
		"null are empty in a setting that this turns off, such as open_basedir. In settings that hold a name, a " +
		"password or free text, these are text too.",

	"[web] access_log": "A line has the client's address, method, path with query, status, body size, duration in " +
		"seconds, user agent and referer. Lines are written once a second, so a crash loses the last second. A " +
		"file that was moved away is created again within a second.",
	"[web] tls": "cert also holds the intermediate certificates. If certificate and key do not match, the old " +
		"pair stays, and the log says so.",
	"[web] compress": "It applies to text, JSON, XML, SVG, JavaScript, WebAssembly, and fonts and icons without " +
		"compression of their own, and makes the ETag weak. It leaves out event streams, ranges, answers to HEAD, " +
		"answers under 1 KiB, and those with Content-Encoding, a digest or Cache-Control: no-transform. A flushed " +
		"or long answer (over 128 KiB for files, 32 KiB for pages) is also left out if it has a Content-Length " +
		"over HTTP/1.0, or while 256 others are being compressed, or 64 for the same address.",
	"[web] index_html": "It is served only for GET and HEAD, and / belongs to the index script or the worker if " +
		"there is one.",
	"[web] accel_redirect": "The longest prefix wins. The answer is 404, and the log says why, if the file is " +
		"missing, if its path has .. or none of the prefixes, or if a symbolic link below the directory is " +
		"absolute or leaves it.",

	"[queue] failed_to": "A notice that fails makes no further notice. If that queue is full, the notice is " +
		"dropped and counted in its dropped_full.",
	"[queue] max_idempotency_keys": "Beyond it, a push with a new key answers 0. No key is forgotten early.",

	"[[schedule]] cron": "Letter case does not matter, nor does a space after a comma. Sunday is 0 or 7. You can " +
		"also write @hourly, @daily, @weekly, @monthly, @yearly and @every 15m. The forms of Quartz and AWS, " +
		"known by ? or a year, are refused with a message that shows what to write.",
	"[[schedule]] at":       "With Z or an offset it is that instant, in any timezone.",
	"[[schedule]] timezone": "It is a name, or an offset of whole hours such as +02:00.",
	"[[schedule]] exclude":  "They are days in the schedule's zone, and a range includes both ends.",
	"[[schedule]] jitter":   "The slot itself does not change.",
	"[[schedule]] worker": "What it has started is killed when its run is cut off, except processes with " +
		"POGO_CLEANUP=1 in their environment, which can wait for the others and release their locks. A node that " +
		"stops waits for those up to ten seconds after shutdown_timeout.",
	"[[schedule]] processes": "With 0 the node takes no runs.",
	"[[schedule]] at_most_once": "It also works for pushed jobs, and overrides their queue's max_attempts and " +
		"max_crashes. It has no effect below feature level 2.",
	"[[schedule]] unique_key": "With overlap = replace, the new job takes the key from the one that it replaces. " +
		"overlap = queue cannot have a key. A key that another job holds refuses pogod cron run, and ends a " +
		"backfill.",

	"[notices] webhook_url": "Notices wait in the queue pogod-notices. The leader's settings decide, so give all " +
		"nodes the same.",
	"[notices] secret": "The header Pogod-Signature is sha256= and the HMAC-SHA256 of the body, in hexadecimal.",

	"[websocket] listen": "pogod ws uses it, and GET /up there answers 200.",
	"[websocket] tls":    "A socket then needs three file descriptors instead of one.",
	"[websocket] max_pending_bytes": "At the limit, the clients that are furthest behind are closed first. For " +
		"each 4 KiB of it, a node lets one channel_vacated or member_removed wait, and remembers one cache_miss " +
		"(half of them for public channels). Beyond that, a public channel's channel_vacated does not wait, and " +
		"every miss is reported.",
	"[websocket] max_visitor_subscriptions": "An address may send pusher:subscribe four times as often at once, " +
		"and then a tenth as often each second. It never gets less than one socket does: 4,096 times at once, " +
		"then about 100 a second.",
	"[websocket] max_visitor_bytes": "Lists of members and recovered events count. While an address is over it, a " +
		"socket that does not read a large answer at once is cut off without a code. So raise it if clients " +
		"reconnect again and again.",
	"[websocket] history": "A channel that has had no subscriber for so long keeps nothing. Only a limited number " +
		"of channels without subscribers is kept. Unauthenticated clients can use that up for public channels, " +
		"but not for private ones.",

	"[[websocket.app]] secret": "secret_file = \"PATH\" reads it from a file instead.",
	"[[websocket.app]] max_members": "A channel can exceed it when users join on several nodes at once, or on a " +
		"node where it has no subscriber yet.",
	"[[websocket.app]] webhook_url": "Give it to all nodes: one without it reports nothing for the channels whose " +
		"home it is. The queue's max_payload_bytes is at least 1 MiB.",
	"[[websocket.app]] webhook_events": "channel_vacated and member_removed wait three seconds, and nothing is " +
		"reported if the user is back by then. cache_miss is reported once (at feature level 1, by each node), " +
		"and again if the channel is still empty ten seconds later. subscription_count never reports 0.",

	"[cluster] advertise": "Set it if listen is a wildcard such as 0.0.0.0. Nodes keep each other's addresses in " +
		"cluster/peers.json in data_dir.",
}
