<?php

// Runs the site's index.php. Only this directory is served, so that vendor/ and the configuration stay private.

declare(strict_types=1);

chdir(__DIR__ . '/..');
require './index.php';
