package main

import (
	"database/sql"
	"log"
)

// A store keeps the names of orders. Once add has succeeded, the order must be stored exactly once.
type store struct {
	db                 *sql.DB
	unique, autocommit bool
}

func (s *store) createTable() error {
	columns := "id INT AUTO_INCREMENT PRIMARY KEY, name VARCHAR(64)"
	if s.unique {
		columns += ", UNIQUE KEY (name)"
	}
	_, err := s.db.Exec("CREATE TABLE IF NOT EXISTS orders (" + columns + ")")
	return err
}

// add inserts an order, and tries once more after an error. An INSERT that has timed out may
// still be committed, so only the unique key makes the retry safe.
func (s *store) add(name string) error {
	if err := s.insert(name); err != nil {
		log.Printf("retrying %s: %v", name, err)
		return s.insert(name)
	}
	return nil
}

func (s *store) insert(name string) error {
	const statement = "INSERT IGNORE INTO orders (name) VALUES (?)"
	if s.autocommit {
		_, err := s.db.Exec(statement, name)
		return err
	}
	tx, err := s.db.Begin()
	if err != nil {
		return err
	}
	defer tx.Rollback() // has no effect after Commit
	if _, err := tx.Exec(statement, name); err != nil {
		return err
	}
	return tx.Commit()
}

func (s *store) list() ([]string, error) {
	rows, err := s.db.Query("SELECT name FROM orders")
	if err != nil {
		return nil, err
	}
	defer rows.Close()
	var names []string
	for rows.Next() {
		var name string
		if err := rows.Scan(&name); err != nil {
			return nil, err
		}
		names = append(names, name)
	}
	return names, rows.Err()
}
