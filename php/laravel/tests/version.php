<?php

// Prints which Laravel the tests load.

require __DIR__ . '/skeleton/bootstrap/distribution.php';

printf("Laravel %s, PHP %s\n", Illuminate\Foundation\Application::VERSION, PHP_VERSION);
