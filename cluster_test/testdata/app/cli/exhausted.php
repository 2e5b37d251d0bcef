<?php

// It passes its limit of memory just before a call that waits. PHP does not look for interrupts in between.

declare(strict_types=1);

ini_set('memory_limit', '8M');
$half = str_repeat('x', 3_500_000);
$other = $half . 'y';
pogo_queue_reserve(['empty'], 0.2);
echo "It has gone on.\n";
