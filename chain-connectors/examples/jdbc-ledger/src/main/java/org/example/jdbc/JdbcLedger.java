package org.example.jdbc;

import dev.mallard.chain.ledger.Ledger;
import java.io.IOException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.NavigableMap;
import java.util.TreeMap;

/** A ledger stored in one SQL table. It connects on first use, and reconnects after a failure. */
final class JdbcLedger implements Ledger {
  private static final String CREATE =
      "CREATE TABLE IF NOT EXISTS mallard_blocks (number BIGINT PRIMARY KEY, block BYTEA NOT NULL)";
  private static final String NEWEST = "SELECT COALESCE(MAX(number), 0) FROM mallard_blocks";
  private static final String READ =
      "SELECT number, block FROM mallard_blocks WHERE number >= ? ORDER BY number LIMIT ?";
  private static final String APPEND =
      "INSERT INTO mallard_blocks SELECT ?, ? WHERE (" + NEWEST + ") = ?";
  private static final String UNIQUE_VIOLATION = "23505";

  /**
   * The maximum number of blocks that one read returns. It is low because a block can be as large
   * as 1.5 MiB, and a node's heap is small.
   */
  private static final int READ_BLOCKS_MAX = 8;

  private final String url;
  private Connection connection;

  JdbcLedger(String url) {
    this.url = url;
  }

  /**
   * Returns the full JDBC URL. It may contain a password, which Mallard redacts before it shows a
   * ledger's name or errors.
   */
  @Override
  public String name() {
    return url;
  }

  @Override
  public synchronized long newest() throws IOException {
    try (PreparedStatement query = prepare(NEWEST);
        ResultSet row = query.executeQuery()) {
      row.next();
      return row.getLong(1);
    } catch (SQLException e) {
      throw failed(e);
    }
  }

  @Override
  public synchronized NavigableMap<Long, byte[]> read(long from, int blocksMax) throws IOException {
    try (PreparedStatement query = prepare(READ)) {
      query.setLong(1, from);
      query.setInt(2, Math.min(blocksMax, READ_BLOCKS_MAX));
      NavigableMap<Long, byte[]> blocks = new TreeMap<>();
      try (ResultSet rows = query.executeQuery()) {
        while (rows.next()) {
          blocks.put(rows.getLong(1), rows.getBytes(2));
        }
      }
      return blocks;
    } catch (SQLException e) {
      throw failed(e);
    }
  }

  /**
   * Inserts the block. The SQL statement inserts nothing unless {@code number} is the next block
   * number, and the primary key lets only one of several concurrent writers succeed.
   */
  @Override
  public synchronized boolean append(long number, byte[] block) throws IOException {
    try (PreparedStatement insert = prepare(APPEND)) {
      insert.setLong(1, number);
      insert.setBytes(2, block);
      insert.setLong(3, number - 1);
      return insert.executeUpdate() == 1;
    } catch (SQLException e) {
      if (UNIQUE_VIOLATION.equals(e.getSQLState())) {
        return false;
      }
      throw failed(e);
    }
  }

  private PreparedStatement prepare(String sql) throws SQLException {
    if (connection == null) {
      connection = DriverManager.getConnection(url);
      try (Statement create = connection.createStatement()) {
        create.execute(CREATE);
      }
    }
    return connection.prepareStatement(sql);
  }

  private IOException failed(SQLException cause) {
    close();
    return new IOException(url + ": " + cause.getMessage(), cause);
  }

  @Override
  public synchronized void close() {
    try {
      if (connection != null) {
        connection.close();
      }
    } catch (SQLException broken) {
      // A failure to close is harmless, because every statement was auto-committed.
    } finally {
      connection = null;
    }
  }
}
