<?php

declare(strict_types=1);

// For `php -S`: sends every request to index.php, as a web server does for an application in the directory BASE.
$_SERVER['SCRIPT_NAME'] = $_SERVER['PHP_SELF'] = getenv('BASE') . '/index.php';

require $_SERVER['SCRIPT_FILENAME'] = __DIR__ . '/public/index.php';
