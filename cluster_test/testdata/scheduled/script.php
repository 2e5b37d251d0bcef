<?php
echo $_SERVER['POGO_SCHEDULE'], ' ', $_SERVER['POGO_SCHEDULED_AT'], ' ', json_decode(pogo_queue_push('default', ''))
    ->code;
exit((int) ($argv[1] ?? 0));
