<?php

declare(strict_types=1);

require __DIR__ . '/push.php';

$job = json_decode(pogo_queue_reserve(['own'], 60));
pogo_queue_ack($job->queue, $job->id);
pushAll($job->payload);

pogo_queue_reserve(['own']);
pushAll('after the loop');
