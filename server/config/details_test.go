package config

// details continues the meaning of some rows of keys.go. The reference shows it; "pogod config docs" has one line
// for each key, and does not.
var details = map[string]string{
	"[node] include": "[The guide](../configuration.md#how-does-a-server-read-the-applications-file) says how the " +
		"two are joined, and which keys only this file can set.",
	"[node] min_free_bytes": "Pushes are accepted again at 25% above the minimum. In a cluster, the leader " +
		"hands over to a node with more space, and pushes are refused only until then.",
	"[node] shutdown_timeout": "The node serves pages while running jobs and tasks end. Requests, and the runs of a " +
		"schedule that stands in for a daemon, then have 30 seconds at most. After this time a job's " +
		"pushes fail with shutting down (4) for five seconds, and then it is interrupted. " +
		"Jobs that were waiting for a process " +
		"go to another node, or wait for the next start. Background tasks of Laravel's scheduler that outlast " +
		"this time are killed, and the node waits up to ten seconds more for their mutexes. Requests are " +
		"answered, and a keep-alive client has one second to send another. Then the port closes. A client that " +
		"connects while it is closing waits a second, and then reaches the next process or is refused. Calls that " +
		"the node has taken are answered. Without a leader, it waits up to five seconds.",
	"[node] memory_bytes": "Acks and calls of up to 32 KiB never wait, and jobs of up to 2 MiB have a share of " +
		"their own. One job of the largest size always passes. A job that cannot be handed out in time returns " +
		"to its queue, and uses no attempt. A client that stalls for 5 seconds while others wait loses its " +
		"connection. One on a slow line keeps its turn, and can delay others. Workers grow to max_processes " +
		"only while the memory for jobs stays free. The lower the limit, the sooner the node frees memory, " +
		"unless GOMEMLIMIT is set. top also counts the cached parts of the data file.",

	"[php] watch": "So do changes of .env and its local variants, and of YAML and XML in config. " +
		"Files in vendor, node_modules, storage, var and directories that begin with a dot do not " +
		"count.",
	"[php] ini": "A value reaches PHP as it is written, but for three forms of php.ini. On, Yes, True, Off, No " +
		"and False are booleans. Constants and numbers with & | ^ ~ ! and parentheses give their result. none and " +
		"null are empty in a setting that this turns off, such as open_basedir. In settings that hold a name, a " +
		"password or free text, these are text too.",
	"[php] fork": "If PHP is thread-safe, an extension starts threads, or this is false, each host starts PHP " +
		"itself and shares neither. Both caches start empty again if a host is killed while it changes APCu, or " +
		"if opcache needs a reset.",
	"[php] kill_grace": "The job is free again only when the attempt has ended. If the node cannot keep the job's " +
		"lease after its time-out, it kills the process sooner.",
	"[php] slow_page": "The wait for a process, and work after fastcgi_finish_request(), do not count.",

	"[web] access_log": "A line has the client's address, method, path with query, status, body size, duration in " +
		"seconds, user agent and referer. Lines are written once a second, so a crash loses the last second. A " +
		"file that was moved away is created again within a second. Requests for files are logged too. The status " +
		"499 means that the client went away.",
	"[web] tls": "cert also holds the intermediate certificates. If certificate and key do not match, the old " +
		"pair stays, and the log says so.",
	"[web] domains": "Setting it accepts the authority's terms. It excludes tls, and listen is not used." +
		" Case and a trailing dot do not matter, and international names may be written as they are. A reload " +
		"adds and removes names, but adding the first or removing the last needs a restart. [The guide](../https.md) " +
		"says when certificates are renewed or revoked, and how long failed orders pause. A client that " +
		"asks for another name, or none, gets the certificate of the first. A request for another host gets 421, " +
		"and is not in the access log. For health checks, these hosts pass: localhost, private addresses, and the " +
		"address that the request came to. " +
		"Readiness does not wait for a certificate. Certificates and accounts have room for 1,000 entries of " +
		"32 KiB, apart from locks and values. " +
		"The next order deletes a certificate that expired over 30 days ago. The keys are not " +
		"encrypted in the data directory, so PHP that runs as the node's user can read those files.",
	"[web] plain_listen": "Port 80 of each domain must lead here, on any node. It redirects with 308 to port " +
		"443, whatever https_listen is, and answers 404 for other hosts. It serves 2,048 connections at once. " +
		"Where a container may not listen below port 1024, set both addresses to higher ports, and publish them " +
		"as 80 and 443.",
	"[web] acme_directory": "The authority must offer the challenge http-01, and need no external account " +
		"binding. After a change, each node keeps its certificates until the new authority has issued others. " +
		"pogod asks for advice on renewals as often as the authority says, between once a minute and once a " +
		"day. After a time-out or a server error, it asks again in 1, 2, 4 and 8 minutes. Then, and after other " +
		"errors, it waits six hours, or up to a day if the authority says so.",
	"[web] compress": "It applies to text, JSON, XML, SVG, JavaScript, WebAssembly, and fonts and icons without " +
		"compression of their own, and makes the ETag weak. It leaves out event streams, ranges, answers to " +
		"HEAD (which then have no length), answers under 1 KiB, and those with Content-Encoding, a digest or " +
		"Cache-Control: no-transform. A flushed or long answer (over 128 KiB for files, 32 KiB for pages) is " +
		"also left out if it has a Content-Length over HTTP/1.0, or while 256 others are being compressed, or " +
		"64 for the same address. If a page shows both a secret and text from the request, its compressed size " +
		"can reveal the secret (BREACH). Send Cache-Control: no-transform with it.",
	"[web] scripts": "An entry that ends with a slash covers all scripts below that folder, and \"/\" covers all. " +
		"A * stands for any part of one name. A path that names another script goes to the index script, " +
		"as all do in worker mode. " +
		"In a Laravel or Symfony application, no script runs through a link into storage/ or var/, whatever this " +
		"list says.",
	"[web] index_html": "It is served only for GET and HEAD, and / belongs to the index script or the worker if " +
		"there is one.",
	"[web] accel_redirect": "The longest prefix wins. The answer is 404, and the log says why, if the file is " +
		"missing, if its path has .. or none of the prefixes, or if a symbolic link below the directory is " +
		"absolute or leaves it. Of the page's answer only Content-Type, Content-Disposition, Cache-Control, " +
		"Expires and Set-Cookie are kept. Without accel_redirect the header is passed on to a trusted proxy, as " +
		"X-Sendfile always is. Other clients get 500. X-Accel-Redirect holds the path of a URL, so encode % and ?.",
	"[web] root": "Files under root have ETag and Last-Modified, and conditional requests and ranges work. " +
		"Unlike in nginx, a 304 has no Last-Modified, and a 206 has Accept-Ranges. As in nginx, the segments " +
		"\".\" and \"..\" and doubled slashes are resolved, and a path above the root gets 400. So do a method in " +
		"lower case and a repeated header such as Authorization. TRACE and CONNECT get 405. If FILE.br or " +
		"FILE.gz exists, clients that accept it get it in place of FILE, unless it is over two seconds older. " +
		"Files that end in .phtml, .phar, .inc, .bak, .old, .tmp, .dist or ~ are never sent.",
	"[web] trusted_proxies": "X-Forwarded-For sets REMOTE_ADDR and the client in the access log, and REMOTE_PORT " +
		"is then empty. X-Forwarded-Proto sets HTTPS and REQUEST_SCHEME. The client is the right-most " +
		"address in X-Forwarded-For that is not a trusted proxy. In the other headers, the last element counts.",
	"[web] forwarded_host": "With true, they set HTTP_HOST, SERVER_NAME and SERVER_PORT. The proxy must then set or " +
		"remove both, or a visitor can forge them. With false, PHP gets neither from a trusted proxy, nor Forwarded. " +
		"If the key is not set and they differ from Host, the log says so once for each HTTP process.",
	"[web] forwarded_prefix": "With true, the prefix is put before REQUEST_URI, SCRIPT_NAME and PHP_SELF. " +
		"The proxy must then set or remove the header, or a visitor can change the path. " +
		"A prefix begins with a slash, and has at most 256 bytes: letters, digits and -._~@:+ " +
		"between single slashes, escaped or not. No part may be only dots. Any other is ignored. PHP never gets " +
		"the header from a trusted proxy. If the key is not set and a trusted proxy sends the header, the log says so " +
		"once for each HTTP process.",
	"[web] max_visitor_bytes": "An IPv6 /64 counts as one address, which may also use a quarter of the memory and " +
		"the open files that all clients share. A body over the limit gets 413. A request gets 429 if its address " +
		"has used its share, and 503 if all space is used, both with Retry-After: 10.",
	"[web] enabled": "With false, the node opens no port and starts no process for pages, and orders no certificate. " +
		"Jobs, schedules, [websocket] listen and [admin] listen work as before.",
	"[web] listen": "Without TLS, HTTP/2 works only for clients that start with it, as a proxy can.",
	"[web] processes": "If no process is free, requests wait. A complete request runs even if its client has " +
		"disconnected. Up to 2,048 such requests may wait, and 512 from one address. Further ones are dropped.",
	"[web] worker": "An uncaught exception answers 500, and the script continues. It also continues if the " +
		"client disconnects. Work between two requests has its own timeout. If that work is stuck in " +
		"C code a few seconds longer, the process ends without its shutdown functions. If a listener of " +
		"Symfony's kernel.terminate throws, the listeners run again.",

	"[queue] failed_to": "A dead letter that fails makes no further one. If that queue is full, the dead letter " +
		"is dropped and counted in its dropped_full. In a dead letter, payload is null if the job's has over 2 " +
		"MiB. If payloads are sensitive, set max_completed = 0 for the queue of dead letters too.",
	"[queue] max_idempotency_keys": "Beyond it, a push with a new key fails with queue full (0). " +
		"No key is forgotten early.",
	"[queue] rate": "Starts are even to within 30 ms: with \"10/s\", no second has more than ten, and 97% of that " +
		"can be used. With \"100/m burst 20\", twenty may start at once after a rest, so a minute can have 119. A " +
		"burst is at most the count, and a number alone is per second. The time is any duration, as in \"100/5 " +
		"mins\". Fractions are multiplied out: \"0.5/s\" is \"1/2s\", and \"1/500ms\" is \"2/s\". Retries count too. " +
		"A remote worker's job counts when it is accepted. If that takes over 30 ms, the queue needs a burst to " +
		"reach its rate.",
	"[queue] auto_create": "There can be 20,000 queues. At that limit, a push that would create a queue fails " +
		"with queue unknown (6), and a configuration that adds one is refused. Existing queues keep working, " +
		"and one that a schedule or failed_to needs is still created. A queue that a push has created is " +
		"removed after one to two days without use, unless it is paused or must remember a rate, an idempotency " +
		"key or a completed job.",
	"[queue] max_crashes": "No crash is counted if the node itself ended the process, or lost its connection to a " +
		"worker on the command line. The job is then ready again at once.",
	"[queue] max_completed": "They do not count toward a full queue.",
	"[queue] group_concurrency": "Jobs without a group share one turn, but neither this nor group_rate applies " +
		"to them.",

	"[[worker]] queues": "A queue counts as served while a worker with processes names it on any node, even a " +
		"busy or failing one. It also counts as served for 2 minutes after an outside process, such as " +
		"queue:work, last took or waited for its jobs. A node that has just started waits as long for such " +
		"processes. No further queue is reported as unserved in the first minute in which a member is " +
		"unreachable. The runs of schedules are not checked.",
	"[[worker]] work_ahead": "While jobs take under 10 ms, the node reserves those of the next 40 ms, up to 256. " +
		"What has not started within 50 ms goes back uncounted. Priorities, pausing and deleting are at most " +
		"100 ms late. Queues with limits are never reserved ahead. While one has jobs waiting, neither are its " +
		"worker's other queues. Jobs reserved ahead count as running, in the dashboard's times and for clear. " +
		"Nothing is reserved ahead for an idle process, or while fewer than 16 jobs wait. " +
		"A cluster of one member counts as a cluster.",
	"[[worker]] max_processes": "The number grows when work that may run has waited for 50 ms and no process is " +
		"free: by four, then at most doubling. Jobs that wait for a limit do not count, and each node decides " +
		"alone. It does not grow if under a tenth of the memory of the machine or its cgroup would stay free, or " +
		"while new processes fail to start. Workers also yield to pages that wait for a processor. pogod php " +
		"status says which. It shrinks to the most that was needed within [php] idle_timeout, and a quarter more. " +
		"Only idle processes go, and one that gets work at that moment finishes it. A script that takes its jobs " +
		"only with pogo_queue_reserve stays at processes. Pools and [web] grow and shrink in the same way.",
	"[[worker]] processes": "For that, run POGO_WORKER=NAME pogod php SCRIPT, or use POGO_POOL for a pool. " +
		"pogod neither interrupts nor restarts such a process.",

	"[[schedule]] cron": "Letter case does not matter, nor does a space after a comma. Sunday is 0 or 7. You can " +
		"also write @hourly, @daily, @weekly, @monthly, @yearly and @every 15m. The forms of Quartz and AWS, " +
		"known by ? or a year, are refused with a message that shows what to write. L is the last day of the " +
		"month, and L-3 three days before it. 15W is the weekday nearest to the 15th, and LW the last weekday. " +
		"FRI#3 is the third Friday, and FRI#L the last. H is a fixed number, computed from the schedule's name.",
	"[[schedule]] at": "With Z or an offset it is that instant, in any timezone.",
	"[[schedule]] timezone": "It is a name, or an offset of whole hours such as +02:00. pogod has the zones built " +
		"in, and prefers the machine's tzdata. A schedule does not fire while the leader lacks its zone. pogod " +
		"doctor reports that on any node. Install the zone, and it continues within about 10 seconds.",
	"[[schedule]] exclude": "They are days in the schedule's zone, and a range includes both ends.",
	"[[schedule]] jitter":  "The slot itself does not change.",
	"[[schedule]] worker": "What it has started is killed when its run is cut off, except processes with " +
		"POGO_CLEANUP=1 in their environment, which can wait for the others and release their locks. A node that " +
		"stops waits for those up to ten seconds after shutdown_timeout.",
	"[[schedule]] processes": "With 0 the node takes no runs.",
	"[[schedule]] at_most_once": "It is off for a schedule that stands in for a daemon: one with timeout = \"365d\", " +
		"and an every of at most a minute. It also works for pushed jobs, and overrides their queue's " +
		"max_attempts and max_crashes. Nobody knows how far a lost node " +
		"had come, so its run fails even if it was about to begin or had just ended.",
	"[[schedule]] unique_key": "With overlap = replace, the new job takes the key from the one that it replaces. " +
		"overlap = queue cannot have a key. A key that another job holds refuses pogod cron run, and ends a " +
		"backfill.",
	"[[schedule]] command": "At its time-out, the command and all that it has started get SIGTERM, and SIGKILL " +
		"within two seconds. That includes programs under timeout, if the hard limit of ulimit -m is unlimited. " +
		"They are also killed when their node dies. Programs that leave the session, as under setsid, are never " +
		"stopped. Nor are the background processes of a command that ends by itself, so redirect their output. " +
		"With \"php artisan schedule:run\" and without pogod's package, a task that is killed " +
		"keeps its withoutOverlapping() lock until that expires. When the node stops, a run gets SIGTERM five " +
		"seconds after the end of shutdown_timeout.",
	"[[schedule]] overlap": "Runs from pogod cron run, a back-fill or catch_up = \"all\" wait for their turn, but " +
		"pushed jobs do not. With \"replace\", a pushed job stays delayed until the old job or its lease has " +
		"ended. A later slot replaces the job that waits.",
	"[[schedule]] catch_up_window": "A job that a full queue or disk refuses is tried again within this time. " +
		"After that, its slot is missed.",

	"[[daemon]] name": "There may be 100 daemons. [The guide](../daemons.md) says when they start and stop.",
	"[[daemon]] command": "The variable POGO_DAEMON has the daemon's name. A daemon starts when the node " +
		"accepts pushes, and keeps running without a leader. No start or reload waits for it. It has crashed if " +
		"its exit code is not 0, or if it ran for less than a second. The node then pauses for 0.1 seconds, and " +
		"twice as long after each further crash, up to 10 seconds. A reload, or a minute without a crash, " +
		"resets the count. Until a reload, it restarts from the old release. It may log 1,000 lines in 10 " +
		"seconds, and a line is cut after 4 KiB.",
	"[[daemon]] stop_signal": "If the node is killed, so are its daemons. pogod finds their processes by the " +
		"process group and by a mark in ulimit -m, whose hard limit must be unlimited. It cannot stop a process " +
		"that leaves the group and also changes that limit or its user, as sudo can.",

	"[notices] webhook_url": "Notices wait in the queue pogod-notices. The leader's settings decide, so give all " +
		"nodes the same. The JSON has id, kind, subject, state (open or over), since, link, and a text that Slack " +
		"and Mattermost show. Beyond five of a kind, one notice with an empty subject stands for the rest. Up to " +
		"200 notices wait, for three days. A member causes one after a minute out of reach, or after half " +
		"a minute in " +
		"which it was 30 seconds behind; a worker node with a credential causes none. A supervisor causes " +
		"one after 45 " +
		"seconds of silence. That is over when it is back, when its machine has started another, or after an hour.",
	"[notices] outbox_wait": "The status and the dashboard use it too. An outbox that is in use while nobody " +
		"sweeps it causes a notice after three minutes, also with 0s. Rows that are already old when they " +
		"appear get 30 seconds to be pushed. A notice about rows in an abandoned outbox lasts until they are " +
		"pushed, or until \"pogod outbox remove\". One about pushes without a sweep ends an hour after the last " +
		"push.",
	"[notices] secret": "The header Pogod-Signature is sha256= and the HMAC-SHA256 of the body, in hexadecimal.",
	"[notices] remote_silence": "A node counts anew after a start, or after it has lost contact with its " +
		"cluster.",

	"[websocket] listen": "pogod ws uses it, and GET /up there answers 200. On this port, a change of [web] " +
		"trusted_proxies needs a restart.",
	"[websocket] tls": "A socket then needs three file descriptors instead of one.",
	"[websocket] max_pending_bytes": "If it is not set, a node with little memory takes less than the default: " +
		"a twelfth of its spare memory, and at least 4 MiB. pogod doctor and /status show the value in force, and " +
		"pogod config show does not. " +
		"At the limit, the clients that are furthest behind are closed first. For " +
		"each 4 KiB of it, a node lets one channel_vacated or member_removed wait, and remembers one cache_miss " +
		"(half of them for public channels). Beyond that, a public channel's channel_vacated does not wait, and " +
		"every miss is reported.",
	"[websocket] max_visitor_subscriptions": "An address may send pusher:subscribe four times as often at once, " +
		"and then a tenth as often each second. It never gets less than one socket does: 4,096 times at once, " +
		"then about 100 a second.",
	"[websocket] max_visitor_bytes": "If it is not set, a node with little memory takes less. " +
		"Lists of members and recovered events count. While an address is over it, a " +
		"socket that does not read a large answer at once is cut off without a code. So raise it if clients " +
		"reconnect again and again.",
	"[websocket] history": "A channel that has had no subscriber for so long keeps nothing. Only a limited number " +
		"of channels without subscribers is kept. Unauthenticated clients can use that up for public channels, " +
		"but not for private ones.",
	"[websocket] on_web": "With [web] tls, the HTTP process relays each socket with two more file descriptors, " +
		"and the socket is lost if that process is killed. After a change of [web], the old process stays until " +
		"its last socket closes. The HTTP process keeps a quarter of its descriptors for pages, and answers 503 " +
		"to sockets beyond that.",
	"[websocket] max_http_event_bytes": "A body that is over 16 MiB too large may end in a reset connection " +
		"instead of the answer 413. A client's whole message may have 1 KiB more than this, but at least 64 KiB " +
		"and at most 257 KiB.",
	"[websocket] max_batch_events": "However high it is, a request has at most 100,000 channels in all. Its body " +
		"has at most 16 MiB, or 60 times max_http_event_bytes if that is more.",
	"[websocket] max_connections": "Each node counts only its own sockets, as for the other limits.",

	"[[websocket.app]] secret": "secret_file = \"PATH\" reads it from a file instead. That file may have 64 KiB, " +
		"and must not be readable or writable by every user, unless it is a secret that a platform has mounted " +
		"read-only. If it is executable too, as after chmod -R 775, pogod takes these rights away where it may. " +
		"Spaces and blank lines around the secret do not count. With systemd's LoadCredential=, the path is " +
		"\"${CREDENTIALS_DIRECTORY}/NAME\". A subscription's auth is KEY:SIGNATURE, with the HMAC-SHA256 of " +
		"SOCKET:CHANNEL. For a presence channel, sign SOCKET:CHANNEL:DATA, and send DATA as channel_data.",
	"[[websocket.app]] max_members": "A channel can exceed it when users join on several nodes at once, or on a " +
		"node where it has no subscriber yet.",
	"[[websocket.app]] webhook_url": "Give it to all nodes: one without it reports nothing for the channels " +
		"whose home it is. The queue's max_payload_bytes is at least 1 MiB. A node that dies loses what has not " +
		"become a job: the last 100 ms, and what waited for a full queue or a leader. A node that is cut off " +
		"reports its members and channels only when it is back. When all nodes stop, none reports that the last " +
		"members have left. After 429 or 503 with Retry-After, that webhook waits as asked, up to an hour. " +
		"While nodes cannot reach each other, webhooks may be wrong. Afterwards the last one about each channel " +
		"and member is correct.",
	"[[websocket.app]] webhook_events": "channel_vacated and member_removed wait three seconds, and nothing is " +
		"reported if the user is back by then. cache_miss is reported once, " +
		"and again if the channel is still empty ten seconds later. subscription_count never reports 0.",
	"[[websocket.app]] max_client_events": "Beyond it, the client gets pusher:error 4301.",
	"[[websocket.app]] id": "If the file has no app, the variables REVERB_APP_ID, REVERB_APP_KEY and " +
		"REVERB_APP_SECRET define one.",

	"[admin] idle_timeout": "A balancer that sends a request just as the node closes the connection answers 502.",

	"[admin] tls": "An unusable or expired certificate does not replace a valid one while the node runs.",

	"[cluster] advertise": "Set it if listen is a wildcard such as 0.0.0.0. With a secret or a credential you " +
		"need not: the node then takes its address on the way to join. Nodes keep each other's addresses in " +
		"cluster/peers.json in data_dir. The address may change. If all nodes move at once, put a running " +
		"member's new address into join, and restart.",
	"[cluster] join": "Name only voters. Of a name with IPv4 and IPv6 addresses, those of IPv4 count. " +
		"Up to 64 are asked. With it, an empty node never starts alone: it needs secret, credential, " +
		"`pogod cluster join` or `pogod cluster init`.",
	"[cluster] secret": "secret_file reads it from a file instead, as credential_file does a credential. " +
		"Whoever has it can become a voter. A cluster that was formed by hand may get one later. If you " +
		"change it, members stay members, but credentials of the old one admit no further node.",
	"[node] data_dir": "Without the key, a storage/.pogod or a .pogod that exists is used. A release is the target of a " +
		"link such as current, or a directory in releases/. A node refuses to create its data directory in its own " +
		"release, or while an earlier .pogod has its jobs. --data and the variable skip that check.",
	"[cluster] bootstrap_expect": "All addresses of join must answer, and with this node be exactly so many " +
		"empty nodes with different names. Once there is a cluster, further nodes with the secret join it as " +
		"voters. Nodes that have lost their data found no second cluster, as long as an old member with the " +
		"secret or a credential can reach them.",
	"[cluster] credential": "A cluster takes such nodes up to 100 members. A node " +
		"that was removed joins anew, and deletes its old data on proof that the cluster has it. Otherwise it " +
		"keeps the copy in left-ID in data_dir, says so in a note, and waits if it has four. Where no proof is " +
		"possible, it keeps only the newest such copy. The schedules in its file are " +
		"not added to the cluster when it joins. To turn a voter into a worker node, or back, remove it from " +
		"the cluster and empty its data directory. The clone of a worker node joins as a new node if it has its " +
		"own advertise address.",
	"[cluster] revoked": "Keep a name here for as long as the secret stays. A voter that lacks it still admits such " +
		"nodes while it leads.",
	"[cluster] compare_every": "The leader's setting decides. A comparison reads the whole data file on every node.",
	"[cluster] worker_timeout": "Its own workers' jobs go to other nodes after 6 seconds, whatever this is. The time " +
		"begins again with a new leader.",

	"[[web.rule]] path": "A request's path is decoded once, and \".\", \"..\" and doubled slashes are resolved. " +
		"After a reload, the old rules may answer one more request on each open connection.",
	"[[web.rule]] regex": "An expression has no delimiters, and matches anywhere in the path unless it has ^ " +
		"and $.",
	"[[web.rule]] redirect": "Write `$$` for a dollar sign, and never `${path}`, which is an environment " +
		"variable. The query is appended, unless the target has `$query` or ends with ?. A request that is " +
		"already at the target is not redirected. Behind a proxy, a redirect to HTTPS loops unless the proxy is " +
		"trusted and sends X-Forwarded-Proto.",
	"[[web.rule]] rewrite": "REQUEST_URI does not change. The first matching rewrite counts, and its result is " +
		"not rewritten or redirected. Later guards and headers still apply.",
	"[[web.rule]] if_missing": "With it, deny protects no file.",
	"[[web.rule]] headers": "Values cannot have variables. Vary and Set-Cookie are added to the existing " +
		"values. Errors and temporary redirects do not get the rule's Expires, Content-Type, Content-Encoding " +
		"or Content-Disposition, and get its Cache-Control only with no-store. If a page sets a cookie, a " +
		"rule's caching becomes private, and headers such as CDN-Cache-Control are removed.",
	"[[web.rule]] auth": "The path is relative to pogod.toml. The file may have 1 MiB, with hashes of bcrypt, " +
		"MD5 or SHA. A change applies within a second. Logins get 500 while the file is missing or invalid, and " +
		"429 if too many wait for their check. Answers behind auth or allow always have Cache-Control: private.",
}
