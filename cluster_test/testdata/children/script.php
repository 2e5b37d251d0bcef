<?php

// A script for the command line.
declare(strict_types=1);

require __DIR__ . '/find.php';

echo faults();
