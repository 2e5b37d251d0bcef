<?php

declare(strict_types=1);

require __DIR__ . '/../autoload.php';

$days = Shop\Chance::oneOf([1, 1, 7, 7, 30, 365]);
Shop\Queue::push('reports', 'BuildSalesReport', ['days' => $days]);
echo "Asked for the report of $days days\n";
