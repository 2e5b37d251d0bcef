<?php

// This schedule always fails.

declare(strict_types=1);

require __DIR__ . '/../autoload.php';

echo "Fetching the rates of EUR\n";
try {
    Shop\Services::exchangeRates();
} catch (RuntimeException $e) {
    echo $e->getTraceAsString(), "\n", $e->getMessage(), "\n";
    exit(1);
}
