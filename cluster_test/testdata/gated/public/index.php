<?php

declare(strict_types=1);

echo pogo_queue_push('default', $_GET['payload']);
