<?php
// pogod.toml has this script run every 30 seconds. "bin/pogod cron history count" shows what it prints.
$done = json_decode(pogo_queue_status('default'), true)['queues'][0]['acked'];
echo "$done jobs were done by {$_SERVER['POGO_SCHEDULED_AT']}\n";
