<?php

declare(strict_types=1);

require __DIR__ . '/../push.php';

pushAll($_GET['payload'] ?? $argv[1]);
